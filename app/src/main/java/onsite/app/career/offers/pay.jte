@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@import onsite.app.career.offers.PayView
@param PageLayout chrome
@param PayView view
!{var form = view.form();}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside jobs">
  @template.career.applications.tabs(current = "/pay")
  <section aria-labelledby="claim">
    @if(view.table().isPresent())<p class="muted" id="coverage">At ${view.coverage()}</p>@endif
    <h1 id="claim">${view.headline()}</h1>
    @if(view.table().isPresent())
    !{var table = view.table().get();}
    <form action="/pay" class="chart-key" data-parts="claim table">Base, bonus and stock per year
      <label>Where <select name="place">@for(int i = 0; i < table.places().size(); i++)<option selected="${i == view.place()}">${table.places().get(i).name()}</option>@endfor</select></label>
      <button class="small">Show</button>
    </form>
    <div class="table-frame" id="table" tabindex="0" role="group" aria-label="Pay by company and level"><table class="dense">
      <thead><tr><th scope="col">Company</th>@for(String level : table.levels())<th scope="col" class="number">${level}</th>@endfor</tr></thead>
      <tbody>@for(var row : table.companies())
        <tr><th scope="row"><b>${row.name()}</b> <span class="muted wide-only">${row.levels()}</span></th>@for(int pay : row.pay())<td class="number">${table.words(pay, view.place())}</td>@endfor</tr>
      @endfor</tbody>
    </table></div>
    <p class="hint-line">Ballpark numbers before taxes, from a ${String.valueOf(table.year())} interview guide. Treat them as a rough guide: pay changes fast, and varies within a company.</p>
    @else<p class="lead">Add compensation.yaml to the content folder to see a table here.</p>@endif
    <p id="current" class="last">
      @if(!view.others().isEmpty())
      The table doesn’t have
      @for(String company : view.others())
      <a href="${PayView.current(company)}" rel="external noreferrer">${company}</a>${view.after(company)}
      @endfor
      Each link opens that company’s current numbers.
      @endif
      For other companies and countries, search <a href="https://www.levels.fyi/" rel="external noreferrer">levels.fyi</a>.
    </p>
  </section>
  <form method="post" action="/pay/private">
    @template.platform.html.panel(
        size = "small",
        id = "private",
        eyebrow = "Before the recruiter calls",
        title = "Know your two numbers",
        text = "Keep them to yourself, and ask what the budget for the role is.",
        actions = @`
    @template.platform.html.field(form = form, name = "goal", label = "I'd sign right away for", example = "350K")
    @template.platform.html.field(form = form, name = "limit", label = "I'd walk away below", example = "280K", hint = "Per year, everything included")
    @template.platform.html.field(form = form, name = "currency", label = "Currency", hint = "For amounts you enter without a currency")
    @template.career.offers.was(saved = view.saved(), names = onsite.app.career.offers.PayPages.PRIVATE)
    <button class="primary big">Save</button>`)
  </form>
  <section aria-labelledby="own">
    <div class="list-head"><h2 id="own">What you've heard</h2></div>
    @if(view.points().isEmpty())<p class="lead">Ask people who work there, or check levels.fyi. Three recent numbers for your level tell you more than this table.</p>@endif
    <ul class="notes">@for(var point : view.points())
      <li>
        <p><b>${point.company()}</b> <span class="hint-line">${point.about()}</span></p>
        <b>${point.total()}</b>
        <form method="post" action="/pay/${point.id()}/remove">
          <button class="plain square" aria-label="Delete: ${point.company()} ${point.total()}">${Icons.of("x")}</button>
        </form>
      </li>
    @endfor</ul>
    <div class="folds">@template.platform.html.fold(title = "Add a number", open = form.has("company") || !form.complaint("company").isEmpty(), content = @`
    @template.platform.web.form-draft(chrome = chrome, name = "pay.new", form = "pay-form", noun = "form")
    <form method="post" action="/pay" class="fields adding" id="pay-form" autocomplete="off" data-once>
      @template.platform.html.field(form = form, name = "company", label = "Company")
      @template.platform.html.field(form = form, name = "level", label = "Level", example = "L5")
      @template.platform.html.field(form = form, name = "total", label = "Total per year", example = "$250K or €90K")
      @template.platform.html.field(form = form, name = "place", label = "Where", example = "Seattle")
      @template.platform.html.field(form = form, name = "source", label = "From", example = "a friend, May 2026")
      <button>Add</button>
    </form>`)
    @if(view.table().isPresent())@template.career.offers.background(table = view.table().get())@endif
    @template.platform.html.fold(title = "Work out your number", content = @`
    <div class="inside prose"><ul>
      <li><b>Look it up.</b> On levels.fyi and Blind, engineers report their own offers. The US Department of Labor publishes the salaries in H-1B applications, which cover base pay only.</li>
      <li><b>Add up what you make now,</b> including the bonus and unvested stock that you'd give up. Only mention it if it's higher than their offer.</li>
      <li><b>Name what's rare about you.</b> Experience that the team needs and can't easily hire gives the recruiter a reason to ask for more.</li>
      <li>
        <b>Ask in this order:</b> stock, which is usually the easiest to raise, then base, then sign-on.
        Raises build on your base: 5% of $200K is $1K more than 5% of $180K.
        Save remote work, relocation, vacation and a learning budget for last.
      </li>
    </ul></div>`)</div>
  </section>
</div>
`)
