@import onsite.app.exercises.incident.DrillConversationView
@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.web.Icons
@param PageLayout chrome
@param DrillConversationView view
!{var conversation = view.conversation(); var lines = conversation.lines(); String address = view.address() + "/talk"; boolean done = conversation.hasNamedCause() && !conversation.hasQuestionsLeft();}
@template.platform.web.layout(chrome = chrome, script = "incident.js", top = @`
<header class="top" id="drill-head">
  <h1 class="brand">${Icons.of("circle-check")}<span>${conversation.drill().name()}</span></h1>
  <span class="space"></span>
  <form method="post" action="${address}/end"><button>End interview</button></form>
</header>
`, content = @`
<div class="panes talking" id="incident" data-address="${view.address()}" data-layout="${done ? "done" : conversation.hasNamedCause() ? "named" : "open"}">
  <section class="talk" aria-label="Interviewer">
    <div class="lines" id="talk-log" role="log" aria-label="Conversation" tabindex="0">
      @for(var line : lines)
      <div class="${line.candidate() ? "me" : line == lines.getLast() ? "latest" : null}"><b>${line.candidate() ? "You" : "Interviewer"}</b><p>${line.text()}</p>
        @if(line == lines.getLast())
          @for(String choice : line.choices())
            <form method="post" action="${address}/say" data-stays="say"><button name="text" value="${choice}">${choice}</button></form>
          @endfor
        @endif
      </div>
      @endfor
    </div>
    <div class="answering">
      @if(done)
      <form method="post" action="${address}/end"><button class="primary big">See how it went</button></form>
      @else
      <form method="post" action="${address}/say" class="row" data-stays>
        <input type="text" id="say" name="text" maxlength="2000" required autofocus
          placeholder="${conversation.hasNamedCause() ? "Say it out loud, then type it" : "Ask about logs, metrics, traces or changes"}"
          autocomplete="off" aria-label="To the interviewer" data-once>
        <button class="square primary" aria-label="Say it" title="Say it">${Icons.of("send")}</button>
      </form>
      @endif
      @if(!conversation.hasNamedCause())
      @template.exercises.incident.act(menus = view.menus(), action = address + "/do", primary = false)
      <div class="row"><button type="button" data-opens="naming">Name the cause</button><span class="hint-line">Fix it first: after this, you can't ask questions or take actions.</span></div>
      @endif
    </div>
  </section>
</div>
<dialog id="naming" aria-labelledby="naming-title">
  <header><h2 id="naming-title">What was the cause?</h2></header>
  @template.exercises.incident.naming(
      drill = conversation.drill(),
      action = address + "/cause",
      buttons = @`<button class="primary">That's my answer</button><button type="button" data-closes>Cancel</button>`)
</dialog>
`)
