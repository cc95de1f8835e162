@import onsite.app.platform.files.Spreadsheets
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.platform.html.Form form
@param String label
!{String complaint = form.complaint("names");}
<div class="field">
  <label for="names">${label}</label>
  <textarea id="names" name="names" rows="4" required autofocus="${!complaint.isEmpty()}"
      aria-invalid="${complaint.isEmpty() ? null : "true"}"
      aria-describedby="names-about">${form.value("names")}</textarea>
  @if(complaint.isEmpty())
  <p id="names-about" class="hint-line">Paste a roster with its header, an email's To line, or one name per line. You'll get a link to send to each new person.</p>
  @else
  <p id="names-about" class="complaint">${complaint}</p>
  @endif
</div>
<div class="field" hidden>
  <label for="roster-file">Or choose a CSV or XLSX file</label>
  <input type="file" id="roster-file" accept=".csv,.xlsx,.xls,.tsv,.txt">
  @template.platform.web.file-status(address = "/import/spreadsheet", limit = Spreadsheets.SIZE)
</div>
<script type="module" src="${chrome.assets().url("group/roster.js")}"></script>
