@import onsite.app.platform.web.Icons
@import onsite.app.interview.conversation.InterviewConversation
@import onsite.app.interview.room.RoundInProgressView
@import onsite.interviewer.Topic
@param RoundInProgressView view
@param InterviewConversation conversation
!{var talk = view.talk().orElseThrow();}
<section class="talk" id="talk" aria-label="Interviewer" data-round="${view.address()}" data-item="${view.round().item()}">
  @if(view.round().items().size() > 1)
  <div class="pane-head" id="questions">
    <b>Question ${view.round().item() + 1} of ${view.round().items().size()}</b><span class="space"></span>
    @if(view.round().item() > 0)<form method="post" action="${view.address()}/item"><button class="small" name="item" value="${view.round().item() - 1}">Back</button></form>@endif
    @if(view.round().item() + 1 < view.round().items().size())
    <form method="post" action="${view.address()}/item">
      <button class="small" name="item" value="${view.round().item() + 1}">Next question</button>
    </form>
    @endif
  </div>
  @endif
  @if(view.live())
  <p class="pane-head" id="presence" hidden="${!view.interviewerThere()}"><span class="presence" data-there="true">Your interviewer is here</span></p>
  @endif
  <div class="lines" id="talk-log" role="log" aria-label="Conversation" tabindex="0" data-reading="${talk.isDue() ? "true" : null}">
    @if(talk.isGuided() && talk.model().isEmpty())
    <p class="hint-line" id="guided" role="note">
      ${talk.whyGuided().orElse("This is a guided round.")} Nobody answers your messages, but they all go into the transcript, so a chat or a friend can grade it afterward.
    </p>
    @endif
    @for(var line : conversation.lines())
    <div class="${line.mine() ? "me" : line.equals(conversation.latest()) ? (line.byModel() ? "latest by-model" : "latest") : line.byModel() ? "by-model" : null}" id="${line.id()}" tabindex="-1">
      <b>${line.speaker()}</b>
      <div class="prose">${line.text()}</div>
      @if(line.line().topic() instanceof Topic.Introduction && line.seq() == 0)
      <p class="hint-line" id="resume-offer" role="note">
        This interviewer hasn't seen your résumé. To get questions about it, <a href="/paste#resume" target="_blank" rel="noopener">paste it</a> after this round.
      </p>
      @endif
    </div>
    @for(String failure : conversation.failuresAfter(line))
    <p class="hint-line model-failure">${failure} Until it's back, this is a guided round.</p>
    @endfor
    @endfor
    @if(talk.isSpeaking())@template.platform.modelclient.arriving(model = talk.model().orElseThrow())@endif
    @if(view.offersExtra())
    <form method="post" action="${view.address()}/extra" id="extra" class="stack">
      <p class="hint-line">There's time for another problem. It won't count against you.</p>
      <button>Try another problem</button>
    </form>
    @endif
  </div>
  @if(view.messageBox().isPresent())
  <div class="answering">@template.interview.room.message-box(view = view)</div>
  @endif
</section>
