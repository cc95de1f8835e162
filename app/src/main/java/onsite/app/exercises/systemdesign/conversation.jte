@import onsite.app.platform.web.Icons
@import onsite.app.exercises.systemdesign.DesignRoomView
@param onsite.app.exercises.systemdesign.DesignRoomView view
!{var now = view.now();}
<section class="talk" id="talk" aria-label="Interviewer">
  <div class="lines" id="talk-log" role="log" aria-label="Conversation" tabindex="0">
    @if(view.whyBuiltIn().isPresent())<p class="hint-line" id="built-in">${view.whyBuiltIn().get()}</p>@endif
    !{int turn = 0;}
    @for(var line : now.lines())
    !{turn++;}
    !{String style = view.style(turn - 1);}
    <div class="${style.isEmpty() ? null : style}" id="${line.byCandidate() ? "said" : "reply"}-${turn - 1}">
      <b>${line.label()}</b>
      <div class="prose"><p>${line.words()}</p></div>
    </div>
    
    @endfor
    @if(!view.justNoted().isEmpty())
    <p class="hint-line" id="just-noted">Noted under <a href="#design-heard">What I heard</a>: ${String.join(" · ", view.justNoted())}</p>
    @endif
    
    @if(!view.failure().isEmpty())
    <p class="hint-line">${view.failure()} The interview goes on with the built-in interviewer.</p>
    @endif
    @if(now.lines().getLast().byCandidate())
    <p class="hint-line" id="listening">The interviewer is listening.</p>
    @endif
    @if(!view.heard().proposals().isEmpty())
    <form method="post" action="${view.address()}/accept" id="proposals" data-parts="${DesignRoomView.PARTS} ${view.sumParts()}" data-focus="say">
      @for(var each : view.heard().proposals())
      <p>${each.name()}: <b>${each.words()}</b></p>
      @endfor
      <button>That's right</button>
    </form>
    @endif
    @if(view.offersHint())
    <form method="post" action="${view.address()}/say" data-parts="talk-log needs" data-focus="say">
      <input type="hidden" name="text" value="Yes, give me a hint.">
      <button title="A hint rules out a strong yes">Yes, give me a hint</button>
    </form>
    @endif
  </div>
  <div class="answering">
    <form method="post" action="${view.address()}/say" class="row" id="saying"
        data-talk="${DesignRoomView.PARTS} ${view.sumParts()}" data-observe="${view.address()}/observe">
      <textarea id="say" name="text" rows="2" maxlength="5000" required placeholder="Talk to your interviewer"
          aria-label="Your message"></textarea>
      <button class="square" aria-label="Send" title="Send (Enter)">${Icons.of("send")}</button>
      @if(view.modelName().isPresent())
      <p class="hint-line while-busy">${view.modelName().get()} is thinking.</p>
      @endif
    </form>
  </div>
</section>
