@import onsite.app.interview.tutor.TutorLine
@import onsite.app.platform.html.Icons
@import onsite.app.platform.html.Markdown
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.interview.tutor.TutorView view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow">
  <h1>Tutor: ${view.name()}</h1>
  <div id="tutor-panel" class="tutor stack">
    <div class="lines" id="talk-log" role="log" aria-label="Conversation with the tutor">
      @for(var each : view.exchanges())
      @if(!each.namesMistake())
      <div class="me">
        <b>You</b>
        <div class="prose">${each.question()}</div>
      </div>
      @endif
      <div class="reply stack">
        @if(!each.prepared().isEmpty())
        <div>
          <b>Onsite</b>
          <div class="prose">${Markdown.render(each.prepared())}</div>
        </div>
        @endif
        @if(!each.checked().isEmpty())
        <div class="checked">
          <b>Checked by running your code</b>
          <div class="prose">
            @for(String sentence : each.checked())<p>${TutorLine.html(sentence)}</p>@endfor
          </div>
        </div>
        @endif
        @if(!each.words().isEmpty())
        <div class="by-model">
          <b>Tutor (AI: ${each.model()}), not checked</b>
          <div class="prose">${TutorLine.html(each.words())}</div>
        </div>
        @endif
        @if(each.counted())<p class="hint-line">This counts as a hint.</p>@endif
      </div>
      @endfor
      @if(view.pending().isPresent())
      @template.interview.tutor.paste(pending = view.pending().get(), address = view.address())
      @endif
    </div>
    <form method="post" action="${view.address()}" class="row" id="tutor-form" data-talk="talk-log">
      <input type="hidden" name="page">
      <textarea id="tutor-question" name="text" rows="2" maxlength="20000" required
          placeholder="Ask in your own words" aria-label="Your question"></textarea>
      <button class="square" aria-label="Send" title="Send (Enter)">${Icons.of("send")}</button>
      <p class="hint-line while-busy" role="status">${view.hasCode() ? "Running your code, and working on a reply…" : "Working on a reply…"}</p>
    </form>
    @if(view.hasCode())
    <div class="row">
      <button type="button" class="small" data-question>Where's my bug?</button>
      <button type="button" class="small" data-question>Review my code</button>
    </div>
    @endif
    <p class="hint-line">
      @if(!view.isFree())Help with the solution counts as a hint. Other questions are free.@endif
      @if(view.model().isPresent())
      Your question and ${view.hasCode() ? "your code" : "this page"} go to ${view.model().get().model()} at ${view.model().get().recipient()}.
      @else
      You'll get a request to paste into any AI chat.
      @if(!chrome.visitor().inGroup())To skip that step, <a href="/setup">connect a model</a>.@endif
      @endif
      <a class="erase" href="${view.deleteAddress()}">Delete this conversation</a>
    </p>
  </div>
</div>
`)
