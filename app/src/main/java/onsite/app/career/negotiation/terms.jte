@param onsite.app.career.negotiation.NegotiationOfferForm form
@template.platform.html.field(form = form, name = "company", label = "Company", example = "Google")
@template.platform.html.field(form = form, name = "base", label = "Base salary per year", example = "180K")
@template.platform.html.field(form = form, name = "bonus", label = "Bonus target", example = "20% or 30K")
@template.platform.html.field(form = form, name = "stock", label = "Total stock grant", example = "280K")
@template.platform.html.field(form = form, name = "sign-on", label = "Sign-on bonus", example = "50K")
@template.platform.html.select(
    form = form,
    name = "currency",
    label = "Currency",
    options = @`@for(String currency : form.currencies())<option selected="${currency.equals(form.currency().getCurrencyCode())}">${currency}</option>@endfor`)
<details class="more all" open="${form.hasMoreTerms()}">
  <summary>Vesting and other pay</summary>
  <div class="fields">
    @template.platform.html.field(form = form, name = "stock-years", label = "Years the stock vests over", hint = "4 if you leave this out")
    @template.platform.html.field(form = form, name = "first-year", label = "Percent vesting in year 1", example = "25")
    @if(form.has("four-years"))@template.platform.html.field(form = form, name = "four-years", label = "Percent vesting in years 1 to 4")@endif
    @template.career.offers.renews(form = form)
    @template.platform.html.field(form = form, name = "sign-on-2", label = "Sign-on in year 2")
    @template.platform.html.field(form = form, name = "other", label = "Other pay over four years", hint = "Refreshers and benefits")
  </div>
</details>
