<%-- The state of a draft that isn't code. page-draft.js finds it by the id of its field or form. --%>
@import onsite.app.platform.web.PageDraft
@param PageDraft draft
@param String of
@param String noun = "text"
<div class="draft" id="${of}-draft" data-address="${draft.address()}" data-stored="${draft.json()}"
     data-bytes-max="${draft.bytesMax()}" data-noun="${noun}" data-has-versions="${draft.hasVersions()}">
  @template.platform.html.conflict(prefix = of + "-", noun = noun)
  <div class="draft-state with-script">
    <span class="saved" id="${of}-saved"></span>
    <button type="button" class="plain small" id="${of}-show-versions" aria-haspopup="dialog" hidden>Versions</button>
  </div>
</div>
