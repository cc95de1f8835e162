@param onsite.app.career.negotiation.NegotiationOfferForm form
@param String stock = "Stock over four years"
@template.platform.web.field(form = form, name = "company", label = "Company", example = "Google")
@template.platform.web.field(form = form, name = "base", label = "Base salary per year", example = "180K")
@template.platform.web.field(form = form, name = "bonus", label = "Bonus target", example = "20% or 30K")
@template.platform.web.field(form = form, name = "stock", label = stock, example = "280K")
@template.platform.web.field(form = form, name = "sign-on", label = "Sign-on bonus", example = "50K")
@template.platform.web.select(
    form = form,
    name = "currency",
    label = "Currency",
    options = @`@for(String currency : form.currencies())<option selected="${currency.equals(form.currency().getCurrencyCode())}">${currency}</option>@endfor`)
