<%-- What drafts.js shows when a save fails, or replaces another writer's text. --%>
@param String prefix = ""
@param String noun = "code"
<p class="notice warn" id="${prefix}unsaved" role="status" hidden></p>
<div class="undo-line conflict" id="${prefix}conflict" role="group" aria-labelledby="${prefix}conflict-words" hidden>
  <span id="${prefix}conflict-words">
    This ${noun} was also changed in another tab or browser. Which version do you want? The other one stays under Versions.
  </span>
  @if(!prefix.isEmpty())
  <pre class="value" id="${prefix}other" tabindex="0" role="group" aria-label="The other version"></pre>
  @endif
  <button type="button" class="small" id="${prefix}keep-mine">Keep this one</button>
  <button type="button" class="small" id="${prefix}take-other">Use the other one</button>
</div>
