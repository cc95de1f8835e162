@param String title
@param String text
@param String action = ""
@param String address = ""
<div class="empty"><strong>${title}</strong><p>${text}</p>@if(!action.isEmpty())<a class="button" href="${address}">${action}</a>@endif</div>
