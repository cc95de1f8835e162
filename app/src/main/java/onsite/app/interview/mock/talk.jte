@import onsite.app.platform.web.Icons
@import onsite.app.interview.mock.InterviewConversation
@import onsite.app.interview.mock.RoundInProgressView
@param RoundInProgressView view
@param InterviewConversation conversation
<section class="talk" id="talk" aria-label="Interviewer">
  @if(view.round().items().size() > 1)
  <div class="pane-head" id="questions">
    <b>Question ${view.round().item() + 1} of ${view.round().items().size()}</b><span class="space"></span>
    @if(view.round().item() > 0)<form method="post" action="${view.address()}/item"><button class="small" name="item" value="${view.round().item() - 1}">Back</button></form>@endif
    @if(view.round().item() + 1 < view.round().items().size())<form method="post" action="${view.address()}/item"><button class="small" name="item" value="${view.round().item() + 1}">Next question</button></form>@endif
  </div>
  @endif
  @if(view.live())
  <p class="pane-head" id="presence" hidden="${!view.interviewerThere()}"><span class="presence" data-there="true">Your interviewer is here</span></p>
  @endif
  <div class="lines" id="talk-log" role="log" aria-label="Conversation" tabindex="0">
    @for(var line : conversation.lines())
    <div class="${line.mine() ? "me" : line.equals(conversation.latest()) ? (line.byModel() ? "latest by-model" : "latest") : line.byModel() ? "by-model" : null}" id="${line.id()}" tabindex="-1">
      <b>${line.speaker()}</b>
      <div class="prose">${line.text()}</div>
      @for(var choice : conversation.choicesOf(line))
      <form method="post" action="${view.address()}/ask" data-parts="talk-log clarify" data-focus="answer-${choice.number()}">
        <input type="hidden" name="item" value="${view.round().item()}">
        <input type="hidden" name="question" value="${choice.number()}">
        <button id="${conversation.asksBackWith(choice) ? "did-you-mean" : null}">${choice.question()}</button>
      </form>
      @endfor
      @if(!conversation.correction(line).isEmpty())
      <form method="post" action="${view.address()}/ask" data-parts="session-head talk-log explain" data-focus="did-you-mean own-question">
        <input type="hidden" name="item" value="${view.round().item()}">
        <input type="hidden" name="correct" value="${line.seq()}">
        <button class="small" id="correct">${conversation.correction(line)}</button>@template.interview.mock.thinking(model = view.model())
      </form>
      @endif
      @if(conversation.offersHint(line) && view.messageBox().filter(it -> it.hintsLeft() > 0).isPresent())
      <form method="post" action="${view.address()}/hint" data-parts="talk-log clarify" data-focus="own-question"><input type="hidden" name="item" value="${view.round().item()}"><button>Yes, give me a hint</button></form>
      @endif
    </div>
    @endfor
    @if(!conversation.failure().isEmpty())<p class="hint-line" id="model-failure">${conversation.failure()} The interview goes on with prepared replies.</p>@endif
  </div>
  @if(view.coding().isPresent())
  !{var coding = view.coding().get();}
  <div class="answering">
  <div id="final-costs">
  @if(coding.askedForCosts())
  <form method="post" action="${view.address()}/complexity" class="stack" data-parts="talk-log final-costs" data-focus="follow-up">
    <input type="hidden" name="item" value="${view.round().item()}">
    @template.interview.mock.costs(
        coding = coding,
        costs = coding.item().complexity().or(() -> coding.item().approach().map(each -> each.costs())),
        prefix = "final",
        required = true)
    <div class="row"><button class="${coding.item().complexity().isEmpty() ? "primary" : null}">${Icons.of("send")}Answer</button></div>
  </form>
  @endif
  </div>
  !{boolean due = coding.item().approach().isEmpty() || coding.doubted();}
  <details class="more ${due ? "awaited" : ""}" id="explain" open="${coding.doubted() || due && view.timer().index() > 0}">
    <summary>${due ? "Explain your approach" : "Change your approach"}</summary>
    <form method="post" action="${view.address()}/approach" class="stack" data-parts="session-head talk-log explain" data-focus="approach-reply">
      <input type="hidden" name="item" value="${view.round().item()}">
      <label class="unseen" for="approach">Your approach</label>
      <textarea id="approach" name="text" rows="3" maxlength="20000" placeholder="What you'll do, and why it works">${coding.item().approach().map(each -> each.text()).orElse("")}</textarea>
      <p class="hint-line narrow-only" id="explain-first" role="alert" hidden></p>
      @template.interview.mock.costs(coding = coding, costs = coding.item().approach().map(each -> each.costs()), prefix = "approach", required = false)
      <div class="row"><button class="${due ? "primary" : null}">${Icons.of("send")}Explain</button></div>
      @template.interview.mock.thinking(model = view.model())
    </form>
  </details>
  @template.interview.mock.message-box(view = view, conversation = conversation)
  </div>
  @elseif(view.messageBox().isPresent())
  <div class="answering">@template.interview.mock.message-box(view = view, conversation = conversation)</div>
  @endif
</section>
