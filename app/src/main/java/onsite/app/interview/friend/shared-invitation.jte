@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@param PageLayout chrome
@param onsite.app.interview.friend.SharedRoundView.Invitation view
!{var seat = view.seat(); var access = view.access(); boolean over = seat.phase().equals("called-off");}
!{gg.jte.Content link = @`<div class="inviting"><code id="link">${access.link()}</code><button type="button"
  class="${access.home() && !access.open() ? "" : "primary big"}"
  data-copy="link">${Icons.of("copy")}<span class="words">Copy the link</span></button></div>`;}
@template.platform.web.layout(chrome = chrome, script = "shared-round.js", content = @`
@template.interview.friend.shared-seat(seat = seat)
<div class="page beside">
  <section aria-labelledby="title">
    <p class="muted">${view.subject()}</p>
    @if(over)
    <h1 id="title">${access.withdrawn() ? "You withdrew this link" : "This link has expired"}</h1>
    <p class="inviting"><a class="button primary big" href="/together">Make a new link</a></p>
    @elseif(access.home() && !access.open())
    <h1 id="title">Is your friend on the same network?</h1>
    <p class="lead">Right now, only this computer can open Onsite. To let your friend in, open this one round to your local network.</p>
    @template.interview.friend.shared-network(seat = seat, access = access, size = "primary big")
    <details class="more" id="same-computer"><summary>We share this computer</summary><p>Have your friend open this link in another window.</p>${link}</details>
    @else
    <h1 id="title">${seat.interviews() ? "Who do you want to interview?" : "Who will interview you?"}</h1>
    <p class="lead">Send this link to a friend. ${seat.interviews()
        ? "They'll be the candidate, and you'll get the questions."
        : "It leads to the questions, hints and answers, so don't use it yourself."}</p>
    ${link}
    <p><span class="presence" id="presence" role="status" data-there="false">Your friend isn't here yet</span></p>
    @endif
    <p class="notice bad" id="trouble" role="alert" hidden></p>
  </section>
  @if(!over)
  <aside class="stack link-facts" aria-labelledby="facts">
    <h2 id="facts">What this link can do</h2>
    <ul class="plain-list">
      <li><b>One friend.</b> Whoever presses Start first. After that, it's no use to anyone else.</li>
      <li><b>This round only.</b> Not your journal, your settings, or other interviews.</li>
      <li><b>Until ${access.until()}.</b> Your friend can come back to the debrief for 30 days.</li>
      @if(access.home())
      <li>
        <b>${access.open() ? "Open to your network." : "Closed to your network."}</b> ${access.open()
            ? "It closes"
            : "If you open it, it closes again"} an hour after the round, or when you stop Onsite.
      </li>
      @endif
    </ul>
    <div class="row">
      @if(access.open())<form method="post" action="${seat.address()}/network"><button class="small">Close it to the network</button></form>@endif
      <form method="post" action="${seat.address()}/withdraw"><button class="small">Withdraw the link</button></form>
    </div>
  </aside>
  @endif
</div>
`)
