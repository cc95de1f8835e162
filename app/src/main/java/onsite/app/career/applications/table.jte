@import java.util.Locale
@import onsite.app.career.applications.ApplicationImport
@import onsite.app.platform.files.Spreadsheets
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param onsite.app.career.applications.ApplicationImportPages.View view
@template.platform.web.layout(chrome = chrome, script = "pasting.js", content = @`
<div class="page narrow sections">
  <header>
    <p class="trail"><a href="/applications">Applications</a></p>
    <h1>Import applications</h1>
    <p class="lead">
      Paste the rows of a spreadsheet or a Markdown table, or choose a CSV or XLSX file from LinkedIn, Huntr, Simplify or
      Notion.
    </p>
  </header>
  @if(!view.done().isEmpty())
  <div class="notice stack" role="status">
    <ul class="plain-list">
      @for(var sentence : view.done())
      <li>${sentence}</li>
      @endfor
    </ul>
    <p>
      <a class="button primary" href="/applications">See your board</a>
      <a class="or" href="/import#earlier">Undo an import</a>
    </p>
  </div>
  @endif
  <form method="post" action="/applications/import#preview" class="stack" id="importing">
    <div class="field">
      <label for="table">Your applications</label>
      <textarea id="table" name="table" rows="${view.read().isEmpty() ? 10 : 4}" wrap="off" spellcheck="false"
        aria-describedby="columns"
        placeholder="Company, Role, Applied, Stage&#10;Stripe, Backend Engineer, Mar 5, Phone screen">
${view.table()}</textarea>
      <p class="hint-line" id="columns">
        Up to ${ApplicationImport.SIZE.words()} and ${String.format(Locale.US, "%,d", ApplicationImport.ROWS_MAX)} rows.
        You'll see how Onsite read them before it adds anything.
      </p>
    </div>
    <div class="field" hidden>
      <label for="file">Or choose a file</label>
      <input type="file" id="file" accept=".csv,.xlsx,.tsv,.txt,.md" data-bytes-max="${ApplicationImport.SIZE.bytes()}"
        data-too-large="${ApplicationImport.SIZE.refusal("This")}">
      @template.platform.web.file-status(address = "/import/spreadsheet", limit = Spreadsheets.SIZE)
    </div>
    <p class="complaint" id="trouble" role="alert" hidden></p>
    <div class="row">
      <button class="${view.done().isEmpty() && view.read().isEmpty() ? "primary " : ""}big">Preview</button>
    </div>
    <div id="preview" class="stack">
      @if(view.read().isPresent())
      @template.career.applications.preview(view = view, table = view.read().get())
      @endif
    </div>
  </form>
</div>
`)
