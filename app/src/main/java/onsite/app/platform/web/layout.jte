@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.web.PageLayout.Section
@import onsite.app.platform.html.Icons
@import onsite.app.platform.web.SandboxStatus
@param PageLayout chrome
@param gg.jte.Content content
@param String script = null
@param boolean bench = false
@param gg.jte.Content top = null
@param boolean bare = false
<!doctype html>
<html lang="en">
!{boolean isMember = chrome.visitor().member().isPresent();}
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="csp-nonce" content="${chrome.nonce()}">
@if(chrome.journal().isPresent())<meta name="journal" content="${chrome.journal().get().id()}" data-erasure="${chrome.journal().get().erasure()}">@endif
<title>${chrome.title()} · Onsite</title>
<link rel="icon" href="${chrome.assets().url("mark.svg")}" type="image/svg+xml">
@for(String url : chrome.assets().styleUrls())
<link rel="stylesheet" href="${url}">
@endfor
<script src="${chrome.assets().url("early.js")}"></script>
@if(bench || "submission.js".equals(script) || "session.js".equals(script)
    || "shared-round.js".equals(script) || "system.js".equals(script) || "study/lesson.js".equals(script)
    || "reviewing.js".equals(script) || "assisted.js".equals(script))
<script type="importmap" nonce="${chrome.nonce()}">${chrome.assets().importMap()}</script>
@for(String url : chrome.assets().moduleUrls())
<link rel="modulepreload" href="${url}">
@endfor
@endif
@if(isMember)<script type="module" src="${chrome.assets().url("group/signed-out.js")}"></script>@endif
<script type="module" src="${chrome.assets().url("page.js")}"></script>
@if(script != null)
<script type="module" src="${chrome.assets().url(script)}"></script>
@endif
</head>
<body class="${bench && top != null ? "bench-page room" : bench ? "bench-page" : top != null ? "room" : null}">
<a class="skip" href="#main">Skip to content</a>
@if(top != null)
${top}
@elseif(!bare && !chrome.visitor().isAnonymous())
<header class="top">
  <a class="brand" href="/today" aria-label="Onsite">${Icons.of("circle-check")}<span>Onsite</span></a>
  <nav aria-label="Main">
    <a href="/today" aria-current="${Section.TODAY.current(chrome.section())}">${Icons.of("list-checks")}Today</a>
    <a href="/practice" aria-current="${Section.PRACTICE.current(chrome.section())}">${Icons.of("code")}Practice</a>
    <a href="/mocks" aria-current="${Section.MOCK.current(chrome.section())}">${Icons.of("message-square-text")}Mock</a>
    <a href="/progress" aria-current="${Section.PROGRESS.current(chrome.section())}">${Icons.of("chart-column")}Progress</a>
    <a href="/applications" aria-current="${Section.JOBS.current(chrome.section())}">${Icons.of("briefcase")}Job search</a>
    @if(chrome.visitor().is(onsite.app.platform.web.Role.TEACHER))<a href="/teaching" aria-current="${Section.TEACHING.current(chrome.section())}">${Icons.of("book-open")}Teaching</a>@endif
  </nav>
  <span class="space wide-only"></span>
  <form class="search" role="search" action="/search" id="search-form">
    ${Icons.of("search")}
    <input id="search" type="search" name="q" value="${chrome.query()}" placeholder="Search" aria-label="Search all exercises" autocomplete="off" spellcheck="false">
    <kbd aria-hidden="true">/</kbd>
  </form>
  <div class="tools">
    <button type="button" class="plain square for-light" data-do="theme" aria-label="Switch to the dark theme" title="Dark theme">${Icons.of("moon")}</button>
    <button type="button" class="plain square for-dark" data-do="theme" aria-label="Switch to the light theme" title="Light theme">${Icons.of("sun")}</button>
    !{String settings = chrome.visitor().inGroup() ? "Your account" : "Setup";}
    <a class="button plain square" href="${chrome.visitor().inGroup() ? "/account" : "/setup"}" aria-current="${Section.SETUP.current(chrome.section())}"
      aria-label="${settings}" title="${settings}">${Icons.of("settings")}</a>
  </div>
</header>
@endif
@if(isMember)
<p id="signed-out" class="notice warn unisolated signed-out" role="alert" hidden>
  You're signed out. Keep this tab open, so that your text stays, and <a href="/sign-in" target="_blank">sign in again in a new tab</a>.
</p>
@endif
@if(!chrome.isolated() && chrome.visitor().inGroup())
<p id="sandbox" class="notice warn unisolated" role="alert">This server has no sandbox, so it runs no code. Tell whoever runs it.</p>
@elseif(chrome.protection() == SandboxStatus.ASKING)
<div id="sandbox" class="notice warn unisolated" role="alert">
  <form class="row" method="post" action="/setup/sandbox/waive" data-parts="${chrome.section() == Section.SETUP ? null : "sandbox"}" data-focus="main">
    <span>There's no sandbox here, so code that you run could read and change your files. Onsite runs nothing until you allow it.</span>
    <button>Run code without a sandbox</button> <a href="/setup">Why is there no sandbox?</a>
  </form>
</div>
@elseif(chrome.protection() == SandboxStatus.WAIVED)
<p id="sandbox" class="notice warn unisolated" role="alert">Your code runs without a sandbox and can access your files. <a href="/setup">Change this</a></p>
@else
<div id="sandbox" hidden></div>
@endif
<main id="main" tabindex="-1">
${content}
@if(chrome.tutor().isPresent() && !bench && top == null)
<div class="page narrow">
  <details class="more" id="tutor-fold" data-address="${chrome.tutor().get().address()}">
    <summary>Ask the tutor</summary>
    <div id="tutor-panel"></div>
  </details>
</div>
<script type="module" src="${chrome.assets().url("tutor/tutor.js")}"></script>
@endif
@if(chrome.note().isPresent() && !bench && top == null)
<div class="page narrow">@template.platform.web.note(chrome = chrome, note = chrome.note().get())</div>
@endif
</main>
<div id="said" class="unseen" role="status" aria-live="polite"></div>
<dialog id="versions" class="versions" aria-labelledby="versions-title">
  <header>
    <h2 id="versions-title">Earlier versions</h2>
    <form method="dialog"><button class="plain square" aria-label="Close" title="Close (Esc)">${Icons.of("x")}</button></form>
  </header>
  <p class="hint-line" id="versions-words" role="status"></p>
  <div class="cases" id="versions-list"></div>
</dialog>
<dialog id="keys" aria-labelledby="keys-title">
  <header>
    <h2 id="keys-title">Keyboard shortcuts</h2>
    <form method="dialog"><button class="plain square" aria-label="Close" title="Close (Esc)">${Icons.of("x")}</button></form>
  </header>
  <table class="dense">
    <tbody>
      <tr><th scope="row"><kbd>?</kbd></th><td>Show keyboard shortcuts</td></tr>
      <tr><th scope="row"><kbd>/</kbd></th><td>Search exercises, questions and companies</td></tr>
      <tr><th scope="row"><kbd>R</kbd></th><td>In the problem list: open a random problem</td></tr>
    </tbody>
  </table>
  <table class="dense">
    <caption>In the editor</caption>
    <tbody>
      <tr><th scope="row"><kbd>Ctrl</kbd> <kbd>Enter</kbd></th><td>Run the samples or your own input; submit if there are none</td></tr>
      <tr><th scope="row"><kbd>Ctrl</kbd> <kbd>Shift</kbd> <kbd>Enter</kbd></th><td>Submit</td></tr>
      <tr><th scope="row"><kbd>Ctrl</kbd> <kbd>Z</kbd></th><td>Undo, even a reset or a loaded submission</td></tr>
      <tr><th scope="row"><kbd>Tab</kbd></th><td>Accept a suggestion, or indent</td></tr>
      <tr><th scope="row"><kbd>Ctrl</kbd> <kbd>F</kbd></th><td>Find in the code</td></tr>
      <tr><th scope="row"><kbd>Ctrl</kbd> <kbd>/</kbd></th><td>Comment or uncomment lines</td></tr>
      <tr><th scope="row"><kbd>F8</kbd></th><td>Next compiler message</td></tr>
      <tr><th scope="row"><kbd>F12</kbd></th><td>With several files: go to the definition (or <kbd>Ctrl</kbd> and a click)</td></tr>
      <tr><th scope="row"><kbd>Ctrl</kbd> <kbd>Shift</kbd> <kbd>F</kbd></th><td>With several files: search all of them</td></tr>
      <tr><th scope="row"><kbd>Esc</kbd> then <kbd>Tab</kbd></th><td>Leave the editor</td></tr>
      <tr><th scope="row"><kbd data-mac="Control">Alt</kbd> <kbd>1</kbd> <kbd>2</kbd> <kbd>3</kbd></th><td>Go to the problem, the code or the result</td></tr>
      <tr><th scope="row"><kbd>←</kbd> <kbd>→</kbd> <kbd>Home</kbd> <kbd>End</kbd></th><td>In Steps: move through the run. With Shift, the arrows step over calls.</td></tr>
      <tr><th scope="row"><kbd>Shift</kbd> <kbd>↑</kbd></th><td>In Steps: step out of the call</td></tr>
    </tbody>
  </table>
</dialog>
</body>
</html>
