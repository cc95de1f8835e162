@import onsite.app.platform.web.Icons
@param onsite.app.interview.room.RoundInProgressView view
!{var box = view.messageBox().orElseThrow();}
<div class="stack">
  <form method="post" action="${view.address()}/ask" class="row" id="message" data-talk="session-head talk-log clarify heard test-list" data-observe="${view.address()}/observe">
    <input type="hidden" name="item" value="${view.round().item()}">
    <textarea id="own-question" name="text" rows="2" maxlength="20000" required placeholder="Talk to your interviewer" aria-label="Your message"></textarea>
    <button class="square" aria-label="Send" title="Send (Enter)">${Icons.of("send")}</button>
    @template.interview.room.thinking(model = view.model())
  </form>
  <div class="row" id="clarify">
  @if(box.hasHintsLeft())
  <form method="post" action="${view.address()}/hint" data-parts="talk-log clarify">
    <input type="hidden" name="item" value="${view.round().item()}">
    <button class="small" title="A hint rules out a strong yes">${Icons.of("lightbulb")}Get a hint</button>
  </form>
  @endif
  @if(!box.suggestions().isEmpty())
  <details class="more" open="${box.browsing()}">
    <summary>Suggested questions</summary>
    <ul>
      @for(var question : box.suggestions())
      <li>
        <form method="post" action="${view.address()}/ask" data-parts="talk-log clarify" data-focus="own-question">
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
