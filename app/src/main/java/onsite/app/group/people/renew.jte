@param onsite.app.group.people.AuthTokenListItem row
@param String action
@if(row.renewable())
<button class="small" formaction="${action}" name="invitation" value="${row.n()}" aria-label="New link for ${row.note()}">New link</button>
@endif
