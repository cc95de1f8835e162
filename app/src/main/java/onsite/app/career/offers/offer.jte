@import onsite.app.platform.web.PageLayout
@import onsite.app.career.offers.ExampleOffers
@import onsite.app.career.offers.OfferForm
@import onsite.app.career.offers.OfferView
@param PageLayout chrome
@param OfferView view
!{var form = view.form();}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside jobs ${view.saved().isPresent() ? "aside-first" : ""}">
  @template.career.applications.tabs(current = "/offers")
  <section aria-labelledby="title"><h1 id="title">${view.title()}</h1>
  @if(view.saved().isEmpty())<p class="lead">All you need to start is the company and the base salary.</p>@endif
  @if(view.isExample())
  <p class="notice" id="example">This is an example, even if you change its numbers. To make it a real offer, enter your own terms, and remove ${ExampleOffers.MARK} from the company.</p>
  @endif
  <form method="post" action="${view.id().isEmpty() ? "/offers" : "/offers/" + view.id()}" id="offer-form" autocomplete="off" data-once>
    @template.platform.web.form-draft(chrome = chrome, name = "offer." + (view.id().isEmpty() ? "new" : view.id()), form = "offer-form", noun = "offer")
    @if(view.outdated())@template.platform.html.outdated(address = "/offers/" + view.id())@endif
    <input type="hidden" name="seen" value="${view.seen()}">
    <div class="fields paired">
      @template.platform.html.field(form = form, name = "company", label = "Company")
      @template.platform.html.field(form = form, name = "level", label = "Level", example = "L5")
      @template.platform.html.field(form = form, name = "currency", label = "Currency", example = "USD")
      @template.platform.html.field(form = form, name = "base", label = "Base per year", example = "180K")
      @template.platform.html.field(form = form, name = "bonus", label = "Bonus target", example = "20% or 30K")
      @template.platform.html.field(form = form, name = "sign-on-1", label = "Sign-on in year 1", example = "50K")
      @template.platform.html.field(form = form, name = "stock", label = "Total stock grant", example = "280K")
      @template.platform.html.field(form = form, name = "schedule", label = "Vesting, % a year", example = "25/25/25/25", hint = "100 for a one-year grant")
      @template.platform.html.field(form = form, name = "cliff", label = "Cliff in months", hint = "Nothing vests before that")
      @template.career.offers.renews(form = form)
    </div>
    <div class="folds">
      @template.platform.html.fold(
          title = "Shares, refreshers and benefits",
          open = view.uses("shares", "price", "refresher", "sign-on-2", "benefits") || !form.complaint("frequency").isEmpty(),
          content = @`
      <div class="fields">
        @template.platform.html.field(form = form, name = "shares", label = "Shares", hint = "Instead of the total grant")
        @template.platform.html.field(form = form, name = "price", label = "Price of one share")
        @template.platform.html.select(
            form = form,
            name = "frequency",
            label = "Vests",
            options = @`@for(String each : java.util.List.of("quarterly", "monthly", "yearly"))<option value="${each}" selected="${form.value("frequency").equals(each)}">${each}</option>@endfor`)
        @template.platform.html.field(
            form = form,
            name = "refresher",
            label = "Yearly refresher grant",
            hint = "Vests over four years, or over one if your first grant does. Only count it if they promised it")
        @template.platform.html.field(form = form, name = "sign-on-2", label = "Sign-on in year 2")
        @template.platform.html.field(form = form, name = "benefits", label = "Benefits per year", hint = "What you'd otherwise pay for yourself")
      </div>`)
      @template.platform.html.fold(title = "Startup options", open = view.hasOptions(), content = @`
      <p class="hint-line">Ask the company for these numbers. About half of all venture investments lose money, and employees get paid last.</p>
      <div class="fields">
        @template.platform.html.field(form = form, name = "options", label = "Options", example = "100,000")
        @template.platform.html.field(form = form, name = "strike", label = "Strike price", example = "5")
        @template.platform.html.field(form = form, name = "all-shares", label = "Total shares, fully diluted", example = "100M")
        @template.platform.html.field(form = form, name = "preferred-price", label = "Investors' price per share", example = "5", hint = "In the latest round")
        @template.platform.html.field(form = form, name = "preferences", label = "Liquidation preferences", example = "120M", hint = "What investors get back first")
        @template.platform.html.field(
            form = form,
            name = "preferred-shares",
            label = "Investors' shares",
            hint = "If you leave this out: preferences divided by the price")
        <div class="all">@template.platform.html.select(
            form = form,
            name = "participating",
            label = "After that, investors",
            options = @`
              <option value="">take either that or their share of the sale</option>
              <option value="true"
                  selected="${form.value("participating").equals("true")}">also get their share of the rest</option>
            `)</div>
        @template.platform.html.field(form = form, name = "cap", label = "Cap for both together", example = "3", hint = "As a multiple of the preferences")
        @template.platform.html.field(form = form, name = "dilution", label = "Percent sold in future rounds", example = "20, 15")
        @template.platform.html.field(
            form = form,
            name = "exits",
            label = "How likely is a sale for…",
            example = "250M 15%, 500M 10%, 1B 5%",
            hint = "Your estimate. In all other cases, options pay nothing")
        @template.platform.html.field(form = form, name = "option-years", label = "Years your options vest over", hint = "4 if you leave this out")
        @template.platform.html.field(form = form, name = "option-cliff", label = "Option cliff in months", hint = "12 if you leave this out")
      </div>`)
    </div>
    @if(!form.complaint(OfferForm.WHOLE).isEmpty())<p class="complaint last" role="alert">${form.complaint(OfferForm.WHOLE)}</p>@endif
    <p class="row last">
      <button class="primary big">Save</button>
      <a class="button plain big" href="/offers">Cancel</a>
      @if(view.saved().isPresent())
      <a class="button plain big" href="/offers/${view.id()}/file" download
          title="A file for onsite offers compare">Download</a>
      @endif
    </p>
  </form></section>
  <aside aria-labelledby="pays">
    <h2 id="pays">What it pays</h2>
    @if(view.saved().isPresent())
    <div class="offer">@template.career.offers.years(offer = view.saved().get())</div>
    <p class="chart-key"><span class="swatch cash"></span>Cash <span class="swatch stock"></span>Stock <span class="swatch mean"></span>Average</p>
    @if(view.saved().get().weak())<p class="hint-line">The red box shows how far year 1 falls below the average.</p>@endif
    @else
    @template.platform.html.sketch(sketch = onsite.app.platform.html.ExerciseThumbnail.named("offer"))
    <p class="muted">Save, and you'll see each year's pay.</p>
    @endif
  </aside>
</div>
`)
