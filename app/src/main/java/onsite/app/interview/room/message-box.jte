@import onsite.app.platform.html.Icons
@param onsite.app.interview.room.RoundInProgressView view
!{var talk = view.talk().orElseThrow(); var conversation = talk.conversation(); int item = view.round().item();}
<div class="stack">
  <form method="post" action="${view.address()}/ask" class="row" id="message"
      data-talk="${view.parts()}" data-observe="${view.address()}/observe">
    <input type="hidden" name="item" value="${item}">
    <textarea id="own-question" name="text" rows="2" maxlength="20000" required aria-label="Your message"
        placeholder="${talk.model().isEmpty() && talk.isGuided() ? "Think aloud, or answer the question" : "Talk to your interviewer"}"></textarea>
    <button class="square" aria-label="Send" title="Send (Enter)">${Icons.of("send")}</button>
  </form>
  <div class="row" id="clarify">
    @if(talk.hasProbe())
    <form method="post" action="${view.address()}/probe" data-parts="${view.parts()}" data-focus="own-question">
      <button class="small" name="item" value="${item}">Ask me a question</button>
    </form>
    @endif
    @if(talk.canCheck())
    <form method="post" action="${view.address()}/check" data-parts="${view.parts()}" data-focus="own-question">
      <button class="small" name="item" value="${item}" title="A failing case rules out a strong yes">Check my code</button>
    </form>
    @endif
    @if(conversation.hasHint())
    <form method="post" action="${view.address()}/hint" data-parts="${view.parts()}">
      <input type="hidden" name="item" value="${item}">
      <input type="hidden" name="given" value="${conversation.hintsGiven()}">
      <button class="small" title="A hint rules out a strong yes">${Icons.of("lightbulb")}Get a hint</button>
    </form>
    @endif
    @if(talk.isGuided() && !conversation.questions().isEmpty())
    <details class="more" open="${conversation.isBrowsing()}">
      <summary>Ask about the task</summary>
      <input type="search" data-filters="facts" aria-label="Search the questions" placeholder="Search" autocomplete="off">
      <ul id="facts">
        @for(var question : conversation.questions())
        <li data-keywords="${question.keywords()}">
          <form method="post" action="${view.address()}/ask" data-parts="${view.parts()}" data-focus="own-question">
            <input type="hidden" name="item" value="${item}">
            <input type="hidden" name="question" value="${question.id()}">
            <button class="plain small" aria-label="Ask: ${question.text()}">${question.text()}</button>
          </form>
        </li>
        @endfor
      </ul>
      <p class="hint-line" id="no-fact" role="status" hidden>No question has those words.</p>
      <p class="hint-line">If your question isn't here, say what you assume.</p>
    </details>
    @endif
  </div>
  @if(talk.isGuided() && view.coding().isPresent())
  <details class="more" id="approach">
    <summary>Your approach</summary>
    <form method="post" action="${view.address()}/approach" class="stack" data-parts="talk-log approach" data-focus="own-question">
      <input type="hidden" name="item" value="${item}">
      <textarea name="text" rows="2" maxlength="10000" aria-label="How it works" placeholder="How it works"></textarea>
      <div class="row">
        <input type="text" class="code" name="time" size="8" maxlength="200" autocomplete="off" aria-label="Time complexity" placeholder="Time">
        <input type="text" class="code" name="space" size="8" maxlength="200" autocomplete="off" aria-label="Space complexity" placeholder="Space">
        <button class="small">Say it</button>
      </div>
    </form>
  </details>
  @endif
</div>
