@param onsite.app.platform.html.Form form
@param String name
@param String label
@param String fill
@param String hint = ""
!{String complaint = form.complaint(name);}
<div class="field">
  <label for="${name}">${label}</label>
  <input id="${name}" name="${name}" type="${fill.endsWith("password") ? "password" : "text"}"
      inputmode="${name.equals("email") ? "email" : null}" autocapitalize="${name.equals("email") ? "none" : null}"
      spellcheck="false" autocomplete="${fill}" required autofocus="${!complaint.isEmpty()}" value="${form.value(name)}" aria-invalid="${complaint.isEmpty() ? null : "true"}"
      aria-describedby="${complaint.isEmpty() && hint.isEmpty() ? null : name + "-about"}">
  @if(!complaint.isEmpty())<p id="${name}-about" class="complaint">${complaint}</p>@elseif(!hint.isEmpty())<p id="${name}-about" class="hint-line">${hint}</p>@endif
</div>
