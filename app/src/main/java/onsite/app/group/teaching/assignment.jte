@import onsite.app.platform.web.FormParams
@import onsite.exercise.text.HumanFormat
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.group.teaching.StuckPages.Page view
!{var shown = view.view(); var block = shown.block();}
@template.platform.web.layout(chrome = chrome, script = "reviewing.js", content = @`
<div class="page narrow teaching">
  <p class="trail"><a href="/teaching">Teaching</a></p>
  <h1>${block.title()}</h1>
  <p class="lead">${block.about()}. ${block.due()}. ${block.summary()} <a href="${shown.address()}/finished">Who has finished</a></p>
  <div class="stack wide">
    @if(view.sent().isPresent())
    <form class="notice row" id="sent" method="post" action="/teaching/comments/${view.sent().get().id()}/delete">
      <span role="status">Your comment went to ${HumanFormat.count(view.sent().get().people(), "person", "people")}.</span>
      <button class="link" name="back" value="${shown.address()}">Undo</button>
    </form>
    @endif
    @if(view.open().isEmpty() && !view.complaint().isEmpty())
    <div class="notice bad" role="alert"><p>${view.complaint()} You wrote:</p><p class="comment-text">${view.text()}</p></div>
    @endif
    @if(shown.comparing() > 0)
    <p class="hint-line" id="comparing">
      Onsite is still comparing ${HumanFormat.count(shown.comparing(), "submission")} with known mistakes, so some groups may merge.
      <a href="${shown.address()}">Check again</a>
    </p>
    @endif
    @for(var exercise : shown.exercises())
    <section class="stack" aria-label="${exercise.row().name()}">
      <div class="list-head">
        <h2><a href="${exercise.row().address()}">${exercise.row().name()}</a></h2>
        @if(exercise.row().hasCode())
        <a href="${FormParams.address(shown.address() + "/code", java.util.Map.of("exercise", exercise.id().text()))}" aria-label="Everyone's code for ${exercise.row().name()}">Everyone's code</a>
        @endif
      </div>
      @if(exercise.row().counts().all() > 0)<p class="muted">${exercise.row().counts().words()}.</p>@endif
      @for(var group : exercise.groups())@template.group.teaching.mistake(chrome = chrome, page = view, group = group)@endfor
    </section>
    @endfor
    @template.group.teaching.meanings()
  </div>
</div>
`)
