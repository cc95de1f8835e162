@import onsite.app.platform.web.Role
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.group.people.AccountPages.View view
!{var member = view.member();}
!{var form = view.form();}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside">
  <section class="sections accounts" aria-labelledby="who" data-once>
    <header>
      <p class="muted">Your account</p>
      <h1 id="who">${member.name()}</h1>
      !{var article = member.role() == Role.ADMINISTRATOR ? "an" : "a";}
      !{var groupName = chrome.visitor().group().orElseThrow().name();}
      !{var signIn = member.email().map(email -> ", and sign in as " + email).orElse("");}
      <p class="lead">You're ${article} ${member.role().id()} in ${groupName}${signIn}.</p>
      <form class="row" method="post" action="/account/sign-out"><button class="big">Sign out</button></form>
    </header>
    @if(view.changed())<p class="notice" role="status">Your password has been changed. Other browsers are signed out, and your tokens are withdrawn.</p>@endif
    @if(!view.token().isEmpty())@template.group.people.secret(
        page = "/account",
        title = "Your new token",
        text = view.token(),
        hint = "Onsite can't show it again.")@endif
    <div class="folds">
      @template.platform.html.fold(title = "Change your name", open = !form.complaint("name").isEmpty(), content = @`
      <form class="inside" method="post" action="/account/name">
        @template.group.people.input(form = form, name = "name", label = "Your name", fill = "name")
        <div class="row"><button>Save</button></div>
      </form>`)
      @if(member.email().isPresent())
      @template.platform.html.fold(title = "Change your email", open = !form.complaint("email").isEmpty() || !form.complaint("proof").isEmpty(), content = @`
      <form class="inside" method="post" action="/account/email">
        @template.group.people.input(form = form, name = "email", label = "Email", fill = "username", hint = "You sign in with it. Onsite sends no mail.")
        @template.group.people.input(form = form, name = "proof", label = "Your password", fill = "current-password")
        <div class="row"><button>Change the email</button></div>
      </form>`)
      @template.platform.html.fold(title = "Change your password", open = !form.complaint("current").isEmpty() || !form.complaint("password").isEmpty(), content = @`
      <form class="inside" method="post" action="/account/password">
        <input hidden autocomplete="username" value="${member.email().get()}">
        @template.group.people.input(form = form, name = "current", label = "Current password", fill = "current-password")
        @template.group.people.new-password(form = form, label = "New password")
        <div class="row"><button>Change it</button></div>
      </form>`)
      @endif
      @template.platform.html.fold(
          title = "Tokens for scripts",
          note = view.tokens().isEmpty() ? "" : String.valueOf(view.tokens().size()),
          open = !view.token().isEmpty(),
          content = @`
      <form class="inside" method="post" action="/account/tokens">
        <p>A script that sends <code>Authorization: Bearer TOKEN</code> can read and change your journal, but not your account.</p>
        <div class="field"><label for="note">What is it for?</label><input type="text" id="note" name="note" maxlength="80" required placeholder="e.g. My laptop"></div>
        <div class="row"><button>Create a token</button></div>
      </form>
      @if(!view.tokens().isEmpty())@template.group.people.tickets(rows = view.tokens(), path = "/account/tokens")@endif`)
      @template.platform.html.fold(title = "Sign out everywhere", content = @`
      <form class="inside" method="post" action="/account/sign-out-everywhere">
        <p>This signs out every browser, and withdraws your tokens.</p>
        <div class="row"><button>Sign out everywhere</button></div>
      </form>`)
      @template.platform.html.fold(title = "Leave the group", content = @`
      <form class="inside" method="post" action="/account/delete">
        <p>This deletes your account and your journal for good. <a href="/export.json" download>Download your data</a> first to keep practicing on your own computer.</p>
        <div class="field"><label for="confirmation">Type “${member.name()}” to confirm</label><input type="text" id="confirmation" name="confirmation" autocomplete="off" required></div>
        <div class="row"><button>Delete my account</button></div>
      </form>`)
    </div>
  </section>
  <aside aria-labelledby="more">
    <div class="list-head"><h2 id="more">More</h2></div>
    <ul class="shortcuts">
      <li><a href="/assignments">Your assignments</a></li>
      @if(chrome.visitor().is(Role.TEACHER))
      <li><a href="/teaching">Teaching</a></li>
      <li><a href="/people">People and invitations</a></li>
      @endif
      @if(chrome.visitor().is(Role.ADMINISTRATOR))
      <li><a href="/language-model">The group's language model</a></li>
      @endif
      <li><a href="/plan#target">Your interview and study time</a></li>
      <li><a href="/export.json" download>Download your data</a></li>
      <li><a href="/trash">Trash</a></li>
      <li><a href="/erase">Erase data</a></li>
      <li><a href="/import">Import your data</a></li>
      <li><a href="/import/leetcode">Bring your LeetCode history</a></li>
      <li><a href="/setup">What this server can run</a></li>
      <li><button type="button" class="link" data-do="keys">Keyboard shortcuts</button> <kbd aria-hidden="true">?</kbd></li>
    </ul>
  </aside>
</div>
`)
