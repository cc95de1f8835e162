@import onsite.app.platform.web.Icons
@import onsite.app.exercises.systemdesign.DesignRoomView
@param onsite.app.exercises.systemdesign.DesignRoomView view
!{var now = view.now();}
<section class="talk" id="talk" aria-label="Interviewer">
  <div class="lines" id="talk-log" role="log" aria-label="Conversation" tabindex="0">
    @if(view.notice().isPresent())<p class="hint-line" id="guided">${view.notice().get()}</p>@endif
    @for(int i = 0; i < now.lines().size(); i++)
    !{var line = now.lines().get(i);}
    !{String style = view.style(i);}
    <div class="${style.isEmpty() ? null : style}" id="${line.byCandidate() ? "said" : "reply"}-${i}">
      <b>${line.label()}</b>
      <div class="prose"><p>${line.words()}</p></div>
    </div>
    @for(String failure : now.transcript().failuresAfter(i))
    <p class="notice warn model-failure">${failure} Until it's back, this is a guided round.</p>
    @endfor
    @endfor
    @if(view.seat().speaking())
    @template.platform.modelclient.arriving(model = view.seat().model().orElse(""))
    @endif
  </div>
  <div class="answering">
    @template.exercises.systemdesign.guide(view = view)
    <form method="post" action="${view.address()}/say" class="row" id="saying"
        data-talk="${DesignRoomView.PARTS}" data-observe="${view.address()}/observe">
      <textarea id="say" name="text" rows="2" maxlength="5000" required placeholder="${view.seat().model().isPresent() ? "Talk to your interviewer" : "Explain your thinking"}"
          aria-label="Your message"></textarea>
      <button class="square" aria-label="Send" title="Send (Enter)">${Icons.of("send")}</button>
    </form>
  </div>
</section>
