@import onsite.app.platform.files.Spreadsheets
@import onsite.app.platform.registry.PersonalList
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.platform.html.Form form
@param String action
@param String draft
@param String seen = ""
@param String application = ""
!{String complaint = form.complaint("text");}
<form method="post" action="${action}" class="stack" id="list-form" autocomplete="off" data-once data-draft-max="200000">
  @if(!form.complaint("seen").isEmpty())@template.platform.html.outdated(address = action)@endif
  <input type="hidden" name="seen" value="${seen}">
  @if(!application.isEmpty())<input type="hidden" name="application" value="${application}">@endif
  @template.platform.html.field(form = form, name = "name", label = "Name", example = "From my recruiter", length = 80)
  <div class="field">
    <label for="list-text">Problems</label>
    <textarea id="list-text" name="text" rows="8" spellcheck="false" autofocus="${!complaint.isEmpty()}"
        data-max="${PersonalList.TEXT_MAX}" data-too-long="${PersonalList.TOO_LONG}"
        aria-invalid="${complaint.isEmpty() ? null : "true"}" aria-describedby="list-text-about">${form.value("text")}</textarea>
    @if(complaint.isEmpty())
    <p id="list-text-about" class="hint-line">One LeetCode number, title or link on each line. A spreadsheet or a CSV file of company questions works, too.</p>
    @else
    <p id="list-text-about" class="complaint">${complaint}</p>
    @endif
  </div>
  <div class="field">
    <label for="list-file">Or import a file</label>
    <input type="file" id="list-file" accept=".csv,.xlsx,.tsv,.txt,.md">
    <p id="list-file-trouble" class="complaint" role="alert" hidden>That isn't a text or XLSX file. Save it as CSV first.</p>
    @template.platform.web.file-status(address = "/import/spreadsheet", limit = Spreadsheets.SIZE)
  </div>
  @template.platform.web.form-draft(chrome = chrome, name = draft, form = "list-form", noun = "list")
  <div class="row"><button>Save list</button></div>
</form>
