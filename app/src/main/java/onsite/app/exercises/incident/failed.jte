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
      <p>${view.reason()} ${view.round().isPresent() ? "Your round is paused until the shop is up." : ""}</p>
      <form class="row" method="post" action="${view.start()}">
        <button class="primary big">Try again</button>
        @if(view.round().isPresent())<a class="or" href="${view.round().get()}">Back to the round</a>@endif
      </form>
    </div>
  </section>
</div>
`)
