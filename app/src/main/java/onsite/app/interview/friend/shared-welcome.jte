@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param onsite.app.interview.friend.SharedRoundView.Welcome view
@template.platform.web.layout(chrome = chrome, bare = true, content = @`
<div class="page narrow">
  <p class="muted">${view.subject()}</p>
  <h1>${view.interviews() ? "Interview " + view.host() : view.host() + " wants to interview you"}</h1>
  <p class="lead">
    @if(view.interviews())
    You don't have to prepare: you'll get the question, the hints and the answers, and time to read them.
    @else
    It's just practice. You'll see the question when ${view.host()} starts the clock.
    @endif
    Get on a call together, because this page has no sound.
  </p>
  <form method="post" action="${view.address()}" class="inviting">
    <input type="hidden" name="secret" value="${view.secret()}">
    <div class="field"><label for="name">Your name</label><input type="text" id="name" name="name" value="${view.name()}" maxlength="40" required autocomplete="given-name"></div>
    <button class="primary big">Start</button>
  </form>
  <p class="muted">After you press Start, the link only works in this browser.</p>
</div>
`)
