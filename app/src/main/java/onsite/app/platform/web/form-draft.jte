<%-- Saves what's typed into a form as a draft. The form's route calls DraftRequestHandler.closeForm. --%>
@import onsite.app.platform.web.PageDraft
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param String name
@param String form
@param String noun = "form"
!{var draft = chrome.draft(name);}
<div class="form-draft" data-form="${form}" data-sent="${draft.isSent()}">
  <input type="hidden" form="${form}" name="${PageDraft.NAME_FIELD}" value="${name}">
  <input type="hidden" form="${form}" name="${PageDraft.VERSION_FIELD}" id="${form}-version">
  <div class="notice row" id="${form}-restored" role="status" hidden>
    <span>We restored your draft.</span>
    <button type="button" class="small" id="${form}-discard">Discard</button>
  </div>
  <p class="notice" id="${form}-elsewhere" role="status" hidden>This ${noun} was saved or discarded in another tab or browser.</p>
  @template.platform.web.draft(draft = draft.draft(), of = form, noun = noun)
  <script type="module" src="${chrome.assets().url("drafts/form-draft.js")}"></script>
</div>
