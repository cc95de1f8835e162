<%-- A comment in a review. Its text stays plain. --%>
@param String id
@param String heading
@param String text
@param String note = ""
@param gg.jte.Content more = null
<div class="line-comment" id="${id}">
  <p><b>${heading}</b>@if(!note.isEmpty()) <span class="muted">${note}</span>@endif</p>
  <p class="comment-text">${text}</p>
  ${more}
</div>
