@import onsite.app.platform.html.Form
@param Form form
@param String name
@param String label
@param gg.jte.Content options
!{String complaint = form.complaint(name);}
<div class="field">
  <label for="${name}-choice">${label}</label>
  <select id="${name}-choice" name="${name}" autofocus="${!complaint.isEmpty()}"
      aria-invalid="${complaint.isEmpty() ? null : "true"}"
      aria-describedby="${complaint.isEmpty() ? null : name + "-about"}">${options}</select>
  @if(!complaint.isEmpty())<p id="${name}-about" class="complaint">${complaint}</p>@endif
</div>
