@import onsite.app.leetcode.HistoryImport
@import onsite.app.leetcode.SolveParser
@import onsite.exercise.text.HumanFormat
@param onsite.app.web.PageLayout chrome
@param onsite.app.leetcode.HistoryImportPages.View view
!{var inGroup = chrome.visitor().inGroup();}
@template.web.layout(chrome = chrome, script = "leetcode.js", content = @`
<div class="page narrow sections">
  <header>
    <p class="trail">@if(inGroup)<a href="/account">Your account</a>@else<a href="/setup">Setup</a>@endif</p>
    <h1>Bring your LeetCode history</h1>
    <p class="lead">Your plan skips what you've solved, and starts with the topics you haven't covered. You'll see what Onsite found before it changes anything.</p>
  </header>
  <form id="history" class="stack">
    <div class="field">
      <label for="folder">A folder of solutions</label>
      <input type="file" id="folder" webkitdirectory aria-describedby="tools" data-files="${SolveParser.FILES}" data-ignored="${SolveParser.IGNORED}">
      <p class="hint-line" id="tools">From leetcode-export, LeetHub, leetcode-sync, or a plugin for VS Code, IntelliJ or Neovim.@if(inGroup) An upload has no commit dates.@endif</p>
    </div>
    @if(!inGroup)
    <div class="field">
      <label for="path">Or its path on this computer</label>
      <input type="text" id="path" name="path" placeholder="~/code/leetcode" spellcheck="false" aria-describedby="commits">
      <p class="hint-line" id="commits">Better for a Git repository, because Onsite can read the dates of your commits.</p>
    </div>
    @endif
    <div class="field">
      <label for="list">Or a list of problems</label>
      <textarea id="list" name="list" rows="4" spellcheck="false" placeholder="1, 15, 20-23&#10;200. Number of Islands 2025-03-14&#10;https://leetcode.com/problems/lru-cache/"></textarea>
    </div>
    <div class="field">
      <label for="date">If a problem has no date, when did you solve it?</label>
      <input type="date" id="date" name="date" aria-describedby="assumed">
      <p class="hint-line" id="assumed">If you leave this empty, Onsite assumes six months ago.</p>
    </div>
    <div class="row"><button class="big">Preview</button></div>
    <noscript><p class="notice warn">This page needs JavaScript. You can also run <code>./onsite import FOLDER</code>.</p></noscript>
  </form>
  <p class="notice bad" id="trouble" role="alert" hidden></p>
  <div id="outcome" class="stack" tabindex="-1">
    @if(!view.complaint().isEmpty())
    <p class="notice bad" role="alert">${view.complaint()}</p>
    @elseif(view.preview().isPresent())
    !{var found = view.preview().get();}
    <div class="notice" role="status">@for(var sentence : found.preview())<p>${sentence}</p>@endfor</div>
    @if(!found.skipped().isEmpty())<h2>What Onsite didn't understand</h2><ul class="plain-list">@for(var line : found.skipped())<li>${line}</li>@endfor</ul>@endif
    @if(found.size() > 0)<div class="row"><button form="history" name="confirmed" class="primary big">Import ${HumanFormat.count(found.size(), "problem")}</button></div>@endif
    @elseif(view.progress().isPresent())
    !{var progress = view.progress().get();}
    @if(progress.active())
    <p class="notice" id="judging">Judged ${progress.judged()} of ${HumanFormat.count(progress.total(), "solution")}. You don't have to wait here.</p>
    @elseif(progress.judged() < progress.total())
    <p class="notice warn" role="status">Judging stopped after ${progress.judged()} of ${HumanFormat.count(progress.total(), "solution")}. Import the folder again to continue.</p>
    @else
    <p class="notice" role="status">Imported. It shapes your plan, but only what you do here counts toward your readiness.</p>
    @endif
    @if(!progress.refused().isEmpty())<p>${HistoryImport.REFUSED}</p><ul class="plain-list">@for(var line : progress.refused())<li>${line}</li>@endfor</ul>@endif
    <div class="row"><a class="button primary big" href="/today">See what's next</a></div>
    @endif
  </div>
</div>
`)
