@import onsite.app.exercises.codereview.ChangeRoomView
@import onsite.app.exercises.codereview.OpenForm
@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@import onsite.app.platform.html.Markdown
@import onsite.codebase.change.ChangeRound
@param PageLayout chrome
@param ChangeRoomView view
!{var round = view.round(); var review = view.review(); var change = review.change();}
@template.platform.context.room(chrome = chrome, script = "reviewing.js", title = "Code review", panel = view.panel(), stages = @`
  <ol class="road" aria-label="Pull requests">
    @for(int i = 0; i < round.reviews().size(); i++)
      !{var each = round.reviews().get(i); String label = !each.isSubmitted() ? (i + 1) + " of " + round.reviews().size() : each.blocking().isEmpty() ? "Approved" : "Sent back";}
      <li aria-current="${i == round.number() ? "step" : null}">
        <span>${label}</span><progress max="1" value="${each.isSubmitted() ? "1" : "0"}" aria-label="${label}"></progress>
      </li>
    @endfor
  </ol>
`, controlsOutsideRound = @`
  <p class="clock left" role="timer" data-seconds="${view.seconds()}" data-most="${60 * ChangeRound.MINUTES}" data-ticking="true"><strong class="time"></strong></p>
  <form method="post" action="${view.address()}/end"><button>End</button></form>
`, content = @`
<div class="panes reviewing pull-request">
  <section class="sheet" id="problem" aria-label="The pull request" tabindex="0">
    <h2>${change.name()}</h2>
    <div class="prose">${Markdown.render(change.purpose())}</div>
    <h3>The service's rules</h3>
    <div class="prose">${Markdown.render(change.service().replaceFirst("^#.*\\n", ""))}</div>
    <h3>An example that it passes</h3>
    @template.exercises.codereview.run(input = change.example().input(), expected = change.example().expected().orElse(""), expectedLabel = "Output")
  </section>
  <section class="desk" id="code" aria-label="Your colleague's code">
    @if(view.form() instanceof OpenForm.Fixing fixing)
      <div class="changed-files">
        @for(var file : onsite.app.platform.html.ReviewedFile.of(change.base(), change.head()))
          !{boolean isCommented = file.name().equals(fixing.comment().file());}
          <details class="reviewed-file" open="${isCommented}">
            <summary><b>${file.name()}</b></summary>
            <textarea name="file:${file.name()}" form="repair" class="code" rows="20" wrap="off" spellcheck="false" autocomplete="off" aria-label="${file.name()}"
                data-editor="${change.language().id()}" data-line="${isCommented ? String.valueOf(fixing.comment().line()) : null}">${fixing.files().get(file.name())}</textarea>
          </details>
        @endfor
      </div>
      <div class="deciding">
        <form method="post" action="${view.address()}/repair" id="repair" autocomplete="off" class="stack">
          <input type="hidden" name="number" value="${round.number()}"><input type="hidden" name="comment" value="${fixing.comment().number()}">
          !{String problem = fixing.complaint().isEmpty() ? review.fix(fixing.comment()).map(it -> it.problem()).orElse("") : fixing.complaint();}
          @if(problem.isEmpty())<p>Fix what your comment points out. If your version fixes a fault and breaks nothing, it proves your comment.</p>
          @else<p class="notice warn asks" role="alert">${problem}</p>@endif
          <div class="row"><button class="primary" data-wait="Running the tests…">Test my fix</button><a href="${view.address()}#comment-${fixing.comment().number()}">Back to the diff</a></div>
        </form>
        @template.platform.web.form-draft(chrome = chrome, name = view.draft(), form = "repair", noun = "code")
      </div>
    @else
      <div class="changed-files">@template.exercises.codereview.files(chrome = chrome, review = review, room = view)</div>
      @if(view.form() instanceof OpenForm.None)
        <form method="post" action="${view.address()}/submit" class="deciding submitting" data-once>
          <input type="hidden" name="number" value="${round.number()}">
          <p id="standing">${view.standing()}</p>
          <button class="primary">${review.blocking().isEmpty() ? "Approve" : "Request changes"}</button>
        </form>
      @endif
    @endif
  </section>
  @if(view.panel().isPresent())${view.panel().get().talk()}@endif
</div>
`)
