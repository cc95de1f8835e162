<%-- The form for a comment in a review. A link to `#comment-text` focuses it; browsers ignore `autofocus` after a fragment. --%>
@param String action
@param String label
@param String text
@param String complaint
@param String button
@param String cancel
@param gg.jte.Content fields
@param gg.jte.Content draft
<div class="line-comment" id="commenting">
  <form method="post" action="${action}#comment-text" id="comment" autocomplete="off" class="stack">
    <label for="comment-text">${label}</label>
    <textarea id="comment-text" name="text" rows="3" required>${text}</textarea>
    ${fields}
    @if(!complaint.isEmpty())<p class="notice bad" role="alert">${complaint}</p>@endif
    <div class="row"><button class="primary" data-wait="Saving…">${button}</button>@if(!cancel.isEmpty())<a href="${cancel}">Cancel</a>@endif</div>
  </form>
  ${draft}
</div>
