@import onsite.app.platform.html.Icons
@import onsite.app.platform.editor.InterviewTabView
@param InterviewTabView view
<div id="interview-panel" class="aids reading" data-fresh>
  @if(!view.clarifications().isEmpty())
  <section aria-labelledby="clarify-title">
    <h2 id="clarify-title">Clarifying questions</h2>
    <p class="hint-line">Ask before you code, as you would in an interview.</p>
    <ul>
      @for(int i = 0; i < view.clarifications().size(); i++)
      !{var question = view.clarifications().get(i);}
      <li>
        <div class="ask">
          <span>${question.question()}</span>
          @if(question.answer().isEmpty())
          <form method="post" action="${question.ask()}" data-parts="interview-panel" data-focus="clarification-${i}">
            <button class="small" aria-label="Ask: ${question.question()}">Ask</button>
          </form>
          @endif
        </div>
        @if(question.answer().isPresent())<div class="answer prose" id="clarification-${i}" tabindex="-1">${question.answer().get()}</div>@endif
      </li>
      @endfor
    </ul>
  </section>
  @endif
  <section aria-labelledby="hints-title">
    <h2 id="hints-title">Hints</h2>
    @if(view.hintsTotal() == 0)
    <p class="hint-line">There are no hints for this one.</p>
    @elseif(view.hints().isEmpty())
    <p class="hint-line">Each hint tells you more than the last.</p>
    @else
    <p class="hint-line">${view.hints().size()} of ${view.hintsTotal()} shown.</p>
    @endif
    @if(!view.hints().isEmpty())
    <ol>@for(int i = 0; i < view.hints().size(); i++)<li id="hint-${i}" tabindex="-1" class="prose">${view.hints().get(i)}</li>@endfor</ol>
    @endif
    @for(int i = 0; i < view.mistakes().size(); i++)
    <div class="mistake" id="mistake-${i}" tabindex="-1">
      <b>A hint about your code</b>
      <div class="prose">${view.mistakes().get(i)}</div>
    </div>
    @endfor
    !{var action = view.nextHint().or(view::findMistake);}
    @if(action.isPresent())
    <form method="post" action="${action.get()}" id="next-hint" class="row" data-parts="interview-panel"
        data-focus="mistake-${view.mistakes().size()} hint-${view.hints().size()}">
      <button>${Icons.of("lightbulb")}${view.nextHint().isPresent() ? "Show hint " + (view.hints().size() + 1) : "Check my code for a common mistake"}</button>
      @if(view.nextHint().isEmpty())<p class="hint-line">If none matches, the debugger opens on your smallest failing input.</p>@endif
      @if(view.findMistake().isPresent())
      <input type="hidden" name="mistake" value="yes">
      <p class="hint-line while-busy" role="status">Comparing your code with common mistakes…</p>
      @endif
    </form>
    @endif
  </section>
  @if(!view.followUps().isEmpty())
  <section aria-labelledby="follow-title">
    <h2 id="follow-title">Follow-ups</h2>
    <p class="hint-line">What an interviewer might ask once your solution works. Answer out loud, then compare.</p>
    <ul>@for(var each : view.followUps())<li><details class="follow"><summary>${each.question()}</summary><div class="answer prose">${each.answer()}</div></details></li>@endfor</ul>
  </section>
  @endif
  @if(view.mock().isPresent())<p><a class="button" href="${view.mock().get()}">${Icons.of("timer")}Start a mock round</a></p>@endif
</div>
