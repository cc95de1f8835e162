@import onsite.app.platform.html.Form
@param Form form
@param String name
@param String about = ""
@if(!form.choices(name).isEmpty())<div class="meanings" role="radiogroup" aria-labelledby="${about.isEmpty() ? name + "-about" : about}">
  <input type="hidden" name="${name}-asked" value="${form.value(name)}">
  @for(var choice : form.choices(name))<label><input type="radio" name="${name}-means" value="${choice.text()}"> ${choice.label()}</label>@endfor
</div>@endif
