@import onsite.app.platform.html.Form
@param Form form
@param String name
@param String label
@param String type = "text"
@param String example = ""
@param String hint = ""
@param String list = null
@param String max = null
@param int length = 200
!{String complaint = form.complaint(name);}
<div class="field">
  <label for="${name}">${label}</label>
  <input id="${name}" type="${type}" name="${name}" maxlength="${length}" autocomplete="off" list="${list}" max="${max}"
      autofocus="${!complaint.isEmpty()}" value="${form.value(name)}" placeholder="${example.isEmpty() ? "" : "e.g. " + example}"
      aria-invalid="${complaint.isEmpty() ? null : "true"}" aria-describedby="${complaint.isEmpty() && hint.isEmpty() ? null : name + "-about"}">
  @if(!complaint.isEmpty())<p id="${name}-about" class="complaint">${complaint}</p>@elseif(!hint.isEmpty())<p id="${name}-about" class="hint-line">${hint}</p>@endif
  @template.platform.html.choices(form = form, name = name)
</div>
