@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@param PageLayout chrome
@param onsite.app.interview.friend.SharedRoundView.Debrief view
!{var seat = view.seat(); var access = view.access();}
@template.platform.web.layout(chrome = chrome, script = "shared-round.js", bare = !seat.host(), content = @`
@template.interview.friend.shared-seat(seat = seat)
<div class="page beside debrief">
  <section aria-labelledby="outcome">
    <div id="voted" data-follows>
      <p class="muted">${view.subject()}</p>
      <h1 id="outcome" class="wordy">${view.headline()}</h1>
      @if(!view.why().isEmpty())<p class="lead" id="why">${view.why()}</p>@endif
      <div class="prose" id="debrief-text">${view.remark()}</div>
      @template.interview.feedback.facts(facts = view.facts())
    </div>
    <p class="notice bad" id="trouble" role="alert" hidden></p>
    <div class="folds">
      @if(view.bar().isPresent())
      @template.platform.answers.fold(
          title = view.graded() ? "Add a note" : "Grade the round",
          id = "grading",
          open = !view.graded(),
          content = @`
      <form method="post" action="${seat.address()}/grade" class="stack">
        <div class="prose" id="bar">${view.bar().get()}</div>
        <p class="hint-line">Your first grade is final.</p>
        @template.interview.feedback.grade-fields(candidate = seat.other())
        <label class="check"><input type="checkbox" name="share" value="yes" checked="${view.notesShared()}"> Show my notes to ${seat.other()}</label>
        <div class="row"><button class="primary">${Icons.of("check")}Save</button></div>
      </form>
      `)
      @endif
      @template.platform.answers.fold(title = view.design() ? "The drawing" : "The code", open = !seat.interviews(), content = @`
      <div id="work" data-follows>
        @if(view.picture().isPresent())@template.platform.drawing.canvas(canvas = view.picture().get())@endif
        <pre class="value" tabindex="0" role="group" aria-label="The shared text">${view.work()}</pre>
      </div>
      `)
      @template.platform.answers.fold(title = "A strong answer", content = @`
      <ul class="plain-list">@for(String line : view.strong())<li>${line}</li>@endfor</ul>
      @if(!view.followUps().isEmpty())
      <h2>Follow-up questions</h2>
      <ul class="plain-list">
        @for(var each : view.followUps())<li><div class="prose">${each.question()}</div><div class="prose muted">${each.answer()}</div></li>@endfor
      </ul>
      @endif
      `)
    </div>
  </section>
  <aside class="stack wide link-facts" aria-label="Notes and link">
    <div id="notes-shown" data-follows hidden="${view.notes().isBlank()}">@if(!view.notes().isBlank())<h2>${seat.interviews()
        ? "Your notes"
        : seat.other() + "'s notes"}</h2><p class="asks">${view.notes()}</p>@endif</div>
    <div class="stack" id="access" data-follows>
      <h2>This page</h2>
      @if(!seat.host())
      <p class="muted">You can come back to it in this browser until ${access.until()}${chrome.visitor().inGroup() ? "" : ", whenever " + seat.other() + " is sharing it with you"}.</p>
      @elseif(access.link().isEmpty())
      <p class="muted">${seat.other()} can no longer open it.</p>
      @else
      <p class="muted">${seat.other()} can read it until ${access.until()}.@if(access.home()) ${access.open()
          ? "It's open to your network for up to an hour."
          : "It's closed to your network."}@endif</p>
      @if(access.home() && !access.open())<details class="more"><summary>Open it to the network</summary>@template.interview.friend.shared-network(seat = seat, access = access)</details>@endif
      <div class="row">
        @if(access.open())<form method="post" action="${seat.address()}/network"><button class="small">Close it to the network</button></form>@endif
        <form method="post" action="${seat.address()}/withdraw"><button class="small">Withdraw the link</button></form>
      </div>
      @endif
      @if(seat.host())<p><a href="/together">Another round with a friend</a></p>@endif
    </div>
  </aside>
</div>
`)
