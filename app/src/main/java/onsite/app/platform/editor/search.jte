<form class="row" id="search-files-form">
  <input type="text" id="search-files" aria-label="Search all files" placeholder="Search all files" title="Ctrl+Shift+F" autocomplete="off" autocapitalize="off" spellcheck="false">
  <span class="hint-line" id="search-count" role="status"></span>
</form>
<ul class="found" id="search-found"></ul>
<div class="folds outline" id="outline" role="group" aria-label="Classes and functions in each file"></div>
