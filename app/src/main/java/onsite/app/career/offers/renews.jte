@param onsite.app.platform.html.Form form
@template.platform.html.select(form = form, name = "renews", label = "Does the grant renew?", options = @`
  <option value="">I don't know</option>
  <option value="true" selected="${form.value("renews").equals("true")}">Yes, at the same value</option>
  <option value="false" selected="${form.value("renews").equals("false")}">No, or only refreshers</option>`)
