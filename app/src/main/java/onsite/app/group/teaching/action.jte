@param onsite.app.group.teaching.MemberAssignmentsView.Card card
@if(card.action().isPresent())
!{var action = card.action().get();}
@if(action.fields().isEmpty())
<a class="button" aria-label="${action.label()}: ${card.title()}" href="${action.address()}">${action.label()}</a>
@else
<form method="post" action="${action.address()}">
  @for(var field : action.fields().entrySet())<input type="hidden" name="${field.getKey()}" value="${field.getValue()}">@endfor
  <button aria-label="${action.label()}: ${card.title()}">${action.label()}</button>
</form>
@endif
@endif
