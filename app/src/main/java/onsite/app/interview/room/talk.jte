@param onsite.app.interview.room.RoundInProgressView view
!{var talk = view.talk().orElseThrow(); var round = view.round();}
<section class="talk" id="talk" aria-label="Interviewer" data-round="${view.address()}" data-item="${round.item()}">
  @if(round.items().size() > 1)
    <div class="pane-head" id="questions">
      <b>Question ${round.item() + 1} of ${round.items().size()}</b><span class="space"></span>
      @if(round.item() > 0 && !view.isOnOwnPage())
        <form method="post" action="${view.address()}/item">
          <button class="small" name="item" value="${round.item() - 1}">Back</button>
        </form>
      @endif
      @if(round.following().isPresent() && !view.isOnOwnPage())
        <form method="post" action="${view.address()}/item">
          <button class="small" name="item" value="${round.item() + 1}">Next question</button>
        </form>
      @endif
    </div>
  @endif
  <div class="lines" id="talk-log" role="log" aria-label="Conversation" tabindex="0" data-reading="${talk.isDue() ? "true" : null}">
    @if(talk.isHeldByApp())
      <p class="hint-line" id="guided" role="note">Your assistant holds this interview, so talk to it there.</p>
    @elseif(talk.model().isEmpty())
      <p class="hint-line" id="guided" role="note">
        ${talk.whyGuided().orElse("This is a guided round.")}
        Nobody answers your messages, but they all go into the transcript, so a chat or a friend can grade it afterward.
      </p>
    @endif
    @template.platform.rounds.lines(conversation = talk.conversation())
    @if(talk.isSpeaking())@template.platform.modelclient.arriving(model = talk.model().orElseThrow())@endif
    @if(view.offersExtra())
      <form method="post" action="${view.address()}/extra" id="extra" class="stack">
        <p class="hint-line">There's time for another problem. It won't count against you.</p>
        <button>Try another problem</button>
      </form>
    @endif
  </div>
  @if(talk.takesMessages())
    <div class="answering">@template.interview.room.message-box(view = view)</div>
  @endif
</section>
