@import onsite.app.platform.files.Spreadsheets
@import onsite.app.study.anki.AnkiImport
@import onsite.app.study.historyimport.SolutionFolder
@import onsite.app.study.imports.ImportPages
@import onsite.app.study.imports.ImportView
@param onsite.app.platform.web.PageLayout chrome
@param ImportView view
!{var inGroup = chrome.visitor().inGroup();}
@template.platform.web.layout(chrome = chrome, script = "importing.js", content = @`
<div class="page narrow sections">
  <header>
    <p class="trail">@if(inGroup)<a href="/account">Your account</a>@else<a href="/setup">Setup</a>@endif</p>
    <h1>Import your data</h1>
    <p class="lead">
      Drop or paste anything: a tracker, a list of problems, cards, job applications, a drawing, your résumé, a question or an export.
      You'll see how Onsite reads it before it changes anything.
    </p>
  </header>
  <form id="importing" class="stack">
    <div class="field">
      <label for="file">A file</label>
      <input type="file" id="file" aria-describedby="limits"
        data-bytes-max="${view.limit().bytes()}" data-too-large="${view.limit().refusal("This file")}"
        data-package-bytes-max="${AnkiImport.PACKAGE.bytes()}" data-package-too-large="${AnkiImport.PACKAGE.refusal("This file")}">
      <p class="hint-line" id="limits">
        Text, CSV, PDF, DOCX, draw.io, Excalidraw or Mermaid, or an XLSX file of ${Spreadsheets.LIMITS}.
        From Onsite, up to ${view.limit().words()}. From Anki, ${AnkiImport.LIMITS}.
      </p>
      @if(inGroup)<p class="hint-line">On your own computer, <code>./onsite export onsite.json</code> turns your data folder into such a file.</p>@endif
    </div>
    <div class="field">
      <label for="list">Or paste it</label>
      <textarea id="list" rows="4" spellcheck="false" placeholder="1, 15, 20-23&#10;200. Number of Islands 2025-03-14"
        data-name="${view.outcome() instanceof ImportView.Prefilled sent ? sent.name() : null}">@if(view.outcome() instanceof ImportView.Prefilled prefilled)${prefilled.list()}@endif</textarea>
    </div>
    <div class="field">
      <label for="folder">Or a folder of solutions</label>
      <input type="file" id="folder" webkitdirectory aria-describedby="tools"
        data-files="${SolutionFolder.FILES}" data-ignored="${SolutionFolder.IGNORED}" data-file-bytes-max="${SolutionFolder.FILE_BYTES_MAX}"
        data-bytes-max="${ImportPages.FOLDER_SIZE.bytes()}" data-too-large="${ImportPages.FOLDER_SIZE.refusal("This")}">
      <p class="hint-line" id="tools">Your own, or from NeetCode, LeetHub, leetcode-export, leetcode-sync or an editor plugin.</p>
    </div>
    @if(!inGroup)
    <div class="field">
      <label for="path">Or that folder's path on this computer</label>
      <input type="text" id="path" placeholder="~/code/leetcode" spellcheck="false" aria-describedby="commits">
      <p class="hint-line" id="commits">Better for a Git repository, because Onsite can read the dates of your commits.</p>
    </div>
    @endif
    <div class="field">
      <label for="date">If a problem has no date, when did you solve it?</label>
      <input type="date" id="date" aria-describedby="assumed">
      <p class="hint-line" id="assumed">If you leave this empty, Onsite assumes six months ago.</p>
    </div>
    <div class="row"><button class="big">Preview</button></div>
    <noscript><p class="notice warn">This page needs JavaScript. You can also run <code>./onsite import FILE</code>.</p></noscript>
  </form>
  <p class="notice bad" id="trouble" role="alert" hidden></p>
  <form id="imported" class="stack" tabindex="-1">
    @if(!view.basics().isEmpty())<div class="fields">@template.study.imports.questions(questions = view.basics())</div>@endif
    @if(view.outcome() instanceof ImportView.Refused refused)
    <p class="notice bad" role="alert">${refused.complaint()}</p>
    @elseif(view.preview().isPresent())
    <div class="notice" role="status">@for(var sentence : view.preview().get().summary())<p>${sentence}</p>@endfor</div>
    @endif
    @if(!view.note().isEmpty())<p class="notice warn" id="sheets">${view.note()}</p>@endif
    @if(!view.open().isEmpty())
    <h2>Questions</h2>
    <p class="hint-line">Onsite leaves out whatever you don't answer.</p>
    @template.study.imports.questions(questions = view.open())
    @endif
    @if(!view.details().isEmpty())
    <details open="${view.details().size() <= 3}">
      <summary>Change how Onsite reads it</summary>
      <div class="stack">@template.study.imports.questions(questions = view.details())</div>
    </details>
    @endif
    @if(view.preview().isPresent())@template.study.imports.preview(view = view, preview = view.preview().get())@endif
    @if(view.outcome() instanceof ImportView.Drawing drawing)
    <input type="hidden" name="text" value="${drawing.design()}">
    <div class="row"><button formmethod="post" formaction="/simulator" class="primary big">Open it in the simulator</button></div>
    @elseif(view.outcome() instanceof ImportView.Resume resume)
    @template.study.imports.text(name = "resume", text = resume.text(), hint = "Correct anything that's wrong. Onsite saves only the lines that you pick next.")
    <div class="row"><button formmethod="post" formaction="/paste/resume" class="primary big">Pick lines to be asked about</button></div>
    @elseif(view.outcome() instanceof ImportView.Question question)
    @template.study.imports.text(name = "text", text = question.text(), hint = "Keep one question, with any examples and constraints.")
    <div class="stack" role="group" aria-labelledby="kinds">
      <b id="kinds">What kind of question is it?</b>
      <div class="row">
        <button formmethod="post" formaction="/pasted-problems">Coding</button>
        <button formmethod="post" formaction="/pasted-designs">System design</button>
        <button formmethod="post" formaction="/paste" name="kind" value="story">Behavioral: a story</button>
        <button formmethod="post" formaction="/paste" name="kind" value="opinion">Behavioral: an opinion</button>
      </div>
    </div>
    @elseif(view.outcome() instanceof ImportView.Applications applications)
    <input type="hidden" name="table" value="${applications.table()}">
    <div class="row">
      <button formmethod="post" formaction="/applications/import#preview" class="primary big">Check the columns</button>
    </div>
    @elseif(view.outcome() instanceof ImportView.Added added)
    <div class="notice" role="status">@for(var sentence : added.sentences())<p>${sentence}</p>@endfor</div>
    <div class="row"><a class="button primary big" href="${added.next()}">${added.label()}</a></div>
    @elseif(view.outcome() instanceof ImportView.Merged merged)
    @template.study.imports.merged(report = merged.report())
    @endif
  </form>
  @template.study.imports.earlier(view = view)
</div>
`)
