@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.group.people.SignedOutPage.View view
!{boolean canResend = !view.fields().isEmpty(); boolean staysOpen = canResend || !view.text().isEmpty();}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections accounts" data-once>
  <header>
    <h1>You're signed out</h1>
    <p class="lead">
      Nothing was saved.
      @if(canResend)
      Sign in, which opens a new tab. Then come back here, and send the form again.
      @elseif(staysOpen)
      Sign in, which opens a new tab, and copy your text from here.
      @else
      Sign in, and try again.
      @endif
    </p>
  </header>
  <form class="row" method="post" action="${view.action()}">
    <a class="button primary big" href="${view.signIn()}" target="${staysOpen ? "_blank" : null}">Sign in</a>
    @for(var field : view.fields().entrySet())
    @for(String value : field.getValue())
    <input type="hidden" name="${field.getKey()}" value="${value}">
    @endfor
    @endfor
    @if(canResend)<button class="big">Send it again</button>@endif
  </form>
  @if(!view.text().isEmpty())
  <section class="stack secret" aria-labelledby="typed-title">
    <h2 id="typed-title">What you typed</h2>
    <pre id="typed">${view.text()}</pre>
    <p class="row"><button type="button" data-copy="typed"><span class="words">Copy</span></button></p>
  </section>
  @endif
</div>
`)
