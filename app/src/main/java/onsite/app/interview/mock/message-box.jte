@import onsite.app.platform.web.Icons
@param onsite.app.interview.mock.RoundInProgressView view
@param onsite.app.interview.mock.InterviewConversation conversation
!{var box = view.messageBox().orElseThrow();}
<div id="clarify" class="stack">
  <form method="post" action="${view.address()}/ask" class="row" id="message" data-parts="session-head talk-log explain clarify" data-focus="did-you-mean own-question">
    <input type="hidden" name="item" value="${view.round().item()}">
    <input type="text" id="own-question" name="text" maxlength="2000" required placeholder="Ask or explain in your own words" autocomplete="off" aria-label="Your question or explanation" aria-describedby="${conversation.latest().id()}">
    <%-- Enter presses the first button, which leaves the choice to the question mark. --%>
    <button hidden></button>
    <button class="primary" name="as" value="ask">Ask</button><button name="as" value="explain">Explain</button>
    @template.interview.mock.thinking(model = view.model())
  </form>
  <div class="row">
  @if(box.hintsLeft() > 0)
  <form method="post" action="${view.address()}/hint" data-parts="talk-log clarify">
    <input type="hidden" name="item" value="${view.round().item()}">
    <button class="small" title="Hints cost points">${Icons.of("lightbulb")}Get a hint</button>
  </form>
  @endif
  @if(!box.suggestions().isEmpty())
  <details class="more" open="${box.browsing()}">
    <summary>Suggested questions</summary>
    <ul>
      @for(var question : box.suggestions())
      <li>
        <form method="post" action="${view.address()}/ask" data-parts="talk-log clarify" data-focus="answer-${question.number()}">
          <input type="hidden" name="item" value="${view.round().item()}">
          <input type="hidden" name="question" value="${question.number()}">
          <button class="plain small" aria-label="Ask: ${question.question()}">${question.question()}</button>
        </form>
      </li>
      @endfor
    </ul>
  </details>
  @endif
  </div>
</div>
