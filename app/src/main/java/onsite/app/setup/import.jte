@import onsite.app.anki.AnkiImport
@import onsite.app.web.PageLayout
@import onsite.app.setup.ExportPages
@import onsite.app.setup.ImportReport
@param PageLayout chrome
@param ExportPages.ImportView view
@template.web.layout(chrome = chrome, script = "importing.js", content = @`
<div class="page narrow sections">
  <header>
    <p class="trail">@if(chrome.visitor().inGroup())<a href="/account">Your account</a>@else<a href="/setup">Setup</a>@endif</p>
    <h1>Import your data</h1>
    <p class="lead">Onsite adds what's missing here, and shows you where the file differs.</p>
  </header>
  <form id="importing" class="stack">
    <div class="field"><label for="file">A file that you exported from Onsite or Anki</label><input type="file" id="file" accept=".json,application/json,.apkg,.colpkg,.txt,.csv" required aria-describedby="limits" data-bytes-max="${view.limit().bytes()}" data-too-large="${view.limit().refusal("This file")}" data-package-bytes-max="${AnkiImport.PACKAGE.bytes()}" data-package-too-large="${AnkiImport.PACKAGE.refusal("This file")}"><p class="hint-line" id="limits">From Onsite, up to ${view.limit().words()}. From Anki, ${AnkiImport.LIMITS}.</p>@if(chrome.visitor().inGroup())<p class="hint-line">On your own computer, <code>./onsite export onsite.json</code> turns your data folder into such a file.</p>@endif</div>
    <div class="row"><button class="${view.report().isEmpty() ? "primary" : null} big">Import</button></div>
    <noscript><p class="notice warn">This page needs JavaScript. You can also run <code>./onsite import FILE</code>.</p></noscript>
  </form>
  <p class="hint-line">Solved problems on LeetCode? <a href="/import/leetcode">Bring your history</a>.</p>
  <p class="notice bad" id="trouble" role="alert" hidden></p>
  <form id="imported" class="stack" tabindex="-1">
    @if(!view.complaint().isEmpty())<p class="notice bad" role="alert">${view.complaint()}</p>@endif
    @if(!view.cards().isEmpty())<div class="notice stack" role="status"><ul class="plain-list">@for(var sentence : view.cards())<li>${sentence}</li>@endfor</ul><p><a href="/cards">See your cards</a></p></div>@endif
    @if(view.report().isPresent())
    !{var report = view.report().get();}
    <p class="notice ${report.differences().isEmpty() ? "" : "warn"}" role="status">${String.join(" ", report.sentences())}</p>
    @for(var overtaken : report.imported().overtaken())
    <section class="stack difference">
      <h2>${ImportReport.title(overtaken)}</h2>
      @for(var field : overtaken.fields())<figure><figcaption class="hint-line">Before this import: ${field.name()}</figcaption><p>${field.here()}</p></figure>@endfor
    </section>
    @endfor
    @for(var difference : report.differences())
    <section class="stack difference">
      <h2>${ImportReport.title(difference)}</h2>
      @for(var field : difference.fields())
      <div class="sides">
        <figure><figcaption class="hint-line">Here: ${field.name()}</figcaption><p>${field.here()}</p></figure>
        <figure><figcaption class="hint-line">In the file: ${field.name()}</figcaption><p>${field.there()}</p></figure>
      </div>
      @endfor
      @if(difference.replaceable())<div class="choices"><label><input type="checkbox" name="replace" value="${difference.key()}"> Use the file's version<span class="unseen"> of ${difference.name()}</span></label></div>@endif
    </section>
    @endfor
    @if(report.hasChoice())<div class="row"><button class="primary big">Replace what I checked</button><a class="or" href="/today">Keep what's here</a></div>@endif
    @endif
  </form>
</div>
`)
