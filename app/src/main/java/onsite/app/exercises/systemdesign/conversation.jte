@import onsite.app.platform.web.Icons
@import onsite.systemdesign.DesignPhase
@param onsite.app.exercises.systemdesign.DesignRoomView view
!{var now = view.now();}
<section class="talk" id="talk" aria-label="Interviewer">
  <div class="lines" id="talk-log" role="log" aria-label="Conversation" tabindex="0">
    !{var earlier = view.earlier();}
    @if(!earlier.isEmpty())
    <details class="more">
      <summary>Earlier messages</summary>
      <div class="stack">
        @for(var line : earlier)
        <p class="${line.byCandidate() ? "me" : null}"><b>${line.label()}</b> ${line.words()}</p>
        @endfor
      </div>
    </details>
    @endif
    !{int turn = earlier.size();}
    @for(var line : now.lines().subList(earlier.size(), now.lines().size()))
    !{turn++;}
    !{String style = view.style(turn - 1);}
    <div class="${style.isEmpty() ? null : style}" id="${line.byCandidate() ? "said" : "reply"}-${turn - 1}">
      <b>${line.label()}</b>
      <div class="prose"><p>${line.words()}</p></div>
    </div>
    @for(var remark : view.remarks())
    @if(remark.turn() == turn)
    <div class="by-model">
      <b>${remark.speaker()}</b>
      <div class="prose"><p>${remark.text()}</p></div>
    </div>
    @endif
    @endfor
    @endfor
    @if(!view.notice().isEmpty())
    <p class="hint-line" id="new-rules">${view.notice()}</p>
    @endif
    @if(!view.failure().isEmpty())
    <p class="hint-line">${view.failure()} The interview goes on with the built-in interviewer.</p>
    @endif
    @if(now.lines().getLast().byCandidate())
    <p class="hint-line" id="listening">The interviewer is listening.</p>
    @endif
    @if(view.offersHint())
    <form method="post" action="${view.address()}/say" data-parts="talk-log needs" data-focus="say">
      <input type="hidden" name="text" value="Yes, give me a hint.">
      <button title="Hints cost points">Yes, give me a hint</button>
    </form>
    @endif
  </div>
  <div class="answering">
    <form method="post" action="${view.address()}/say" class="row" id="saying"
        data-talk="talk-log confirmed needs asked onward ${view.sumParts()}" data-observe="${view.address()}/observe">
      <textarea id="say" name="text" rows="2" maxlength="5000" required placeholder="Talk to your interviewer"
          aria-label="Your message"></textarea>
      <button class="square" aria-label="Send" title="Send (Enter)">${Icons.of("send")}</button>
      @if(view.app().ownModel().name().isPresent())
      <p class="hint-line while-busy">${view.app().ownModel().name().get()} is thinking.</p>
      @endif
    </form>
    @if(now.step() == DesignPhase.CLARIFY)
    <form method="post" action="${view.address()}/go" class="row enough">
      <span class="hint-line">Ask in your own words. You only find out what you ask about.</span>
      <input type="hidden" name="step" value="estimate">
      <button>I know enough</button>
    </form>
    @endif
  </div>
</section>
