@param onsite.app.platform.html.Form form
@param String name
@param String label
@param String hint
@param int rows = 2
!{String complaint = form.complaint(name);}
<div class="field">
  <label for="pasted-${name}">${label}</label>
  <textarea id="pasted-${name}" name="${name}" rows="${rows}" autofocus="${!complaint.isEmpty()}"
    aria-invalid="${complaint.isEmpty() ? null : "true"}" aria-describedby="${name}-about">${form.value(name)}</textarea>
  <p id="${name}-about" class="${complaint.isEmpty() ? "hint-line" : "complaint"}">${complaint.isEmpty() ? hint : complaint}</p>
</div>
