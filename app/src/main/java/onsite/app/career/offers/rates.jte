@import onsite.app.career.offers.ExchangeRateForm
@param ExchangeRateForm rates
@template.platform.html.fold(title = "Exchange rates", id = "rates", open = rates.isOpen(), content = @`
<form method="post" action="/offers/rates" class="inside">
  <input type="hidden" name="fx-base" value="${rates.base().getCurrencyCode()}">
  @template.career.offers.was(saved = rates.saved(), names = rates.fields())
  @for(var currency : rates.others())
  <div class="fields paired">
    @template.platform.html.field(form = rates.form(), name = ExchangeRateForm.field(currency), label = "1 " + currency + " in " + rates.base())
    @template.platform.html.field(form = rates.form(), name = ExchangeRateForm.field(currency) + "-on", label = "Date of the " + currency + " rate", example = "today")
  </div>
  @endfor
  <p class="hint-line">Onsite doesn't look up rates. It also leaves out taxes and the cost of living, which can matter more.</p>
  <p class="row"><button>Save rates</button></p>
</form>`)
