@param onsite.app.platform.html.Form form
@param String label
!{String complaint = form.complaint("names");}
<div class="field">
  <label for="names">${label}</label>
  <textarea id="names" name="names" rows="4" required autofocus="${!complaint.isEmpty()}"
      aria-invalid="${complaint.isEmpty() ? null : "true"}"
      aria-describedby="names-about">${form.value("names")}</textarea>
  @if(complaint.isEmpty())
  <p id="names-about" class="hint-line">Paste a roster with its header, or enter one name per line, with an email if you like. You'll get a link to send to each new person.</p>
  @else
  <p id="names-about" class="complaint">${complaint}</p>
  @endif
</div>
