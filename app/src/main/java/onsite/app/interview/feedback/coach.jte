@import onsite.app.interview.feedback.FeedbackPages
@import onsite.app.interview.feedback.FeedbackView
@import onsite.debrief.CoachLine
@param FeedbackView view
<div id="coach" class="stack coach">
@if(view.debrief().isPresent())
  <h2>Talk to your coach</h2>
  <%-- The form stays outside, so a reply that arrives takes neither the focus nor the next message. --%>
  <div id="coach-talk" class="stack">
    @if(!view.conversation().isEmpty())
      <div class="lines" id="coach-lines">
        @for(int i = 0; i < view.conversation().size(); i++)
          !{var line = view.conversation().get(i); boolean isLast = i == view.conversation().size() - 1;}
          @if(line.speaker() == CoachLine.Speaker.CANDIDATE)
            <div class="me"><b>You</b><p class="asks">${line.text()}</p></div>
          @elseif(line.speaker() == CoachLine.Speaker.TOOL)
            <div class="ran"><b>Onsite ran this</b><div class="prose">${FeedbackView.render(line.text())}</div></div>
          @else
            <div id="${isLast ? "coach-answer" : null}"><b>Coach</b><div class="prose">${FeedbackView.render(line.text())}</div></div>
          @endif
        @endfor
      </div>
    @endif
    @if(view.answering().running())
      @template.interview.feedback.preview(view = new FeedbackPages.Preview("coach-reply", view.forms() + "/coach/wait", view.answering()))
    @elseif(view.server().isPresent() && view.isUnanswered())
      <form method="post" action="${view.forms()}/coach" class="row" id="coach-error" data-parts="coach-talk usage" data-focus="coach-message" data-say="#coach-answer">
        <input type="hidden" name="host" value="${view.server().get().recipient()}">
        <span role="alert">${view.answering().error().isEmpty() ? "The coach didn't answer." : view.answering().error()}</span>
        <button>Try again</button>
      </form>
    @endif
  </div>
  @if(view.server().isPresent())
    <form method="post" action="${view.forms()}/coach" class="stack" id="coach-form" data-parts="coach usage" data-focus="coach-message" data-say="#coach-answer">
      <input type="hidden" name="host" value="${view.server().get().recipient()}">
      <label for="coach-message">Ask why, disagree, or ask for a drill</label>
      <textarea id="coach-message" name="message" rows="2" maxlength="10000" required></textarea>
      <div class="row">
        <button>Send</button>
        <span class="hint-line">It goes to ${view.destination()}, with this round and its debrief. Arguing doesn't change your grade.</span>
      </div>
    </form>
  @else
    <p>To ask why, disagree or get a drill, go on in a chat that has read this round. A new one needs the whole round, your earlier debriefs and your next interview.</p>
    <div class="row"><button type="button" data-copy="coach-request"><span class="words">Copy the round and its debrief</span></button></div>
    <pre id="coach-request" hidden>${view.coachRequest()}</pre>
  @endif
  @if(view.automatic())
    <form method="post" action="${view.forms()}/stop" class="row" id="automatic">
      <span class="hint-line">Your rounds go to ${view.destination()}, as soon as they end.</span>
      <button class="link">Stop that</button>
    </form>
  @endif
@endif
</div>
