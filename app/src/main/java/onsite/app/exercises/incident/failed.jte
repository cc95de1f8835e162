@import onsite.app.exercises.incident.ShopFailedView
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param ShopFailedView view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow">
  <section class="next" aria-labelledby="next">
    <div>
      <p class="eyebrow">${view.name()}</p>
      <h1 id="next">${view.busy() ? "This computer is too busy" : "The shop didn't start"}</h1>
      <p>${view.reason()} ${view.talk() ? "A conversation needs no servers." : ""}</p>
      <form class="row" method="post" action="${view.start()}">
        @if(view.talk())<button class="primary big" name="talk" value="yes">Talk it through</button>@endif
        <button class="${view.talk() ? "big" : "primary big"}">Try again</button>
      </form>
    </div>
  </section>
</div>
`)
