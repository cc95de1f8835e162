@param onsite.app.platform.registry.Recommendation next
@param String label
@param String look = "primary big"
@if(next.round().isPresent())
<form action="/mocks/ready"><button class="${look}" name="type" value="${next.round().get().id()}">${label}</button></form>
@else
<a class="button ${look}" href="${next.address()}">${label}</a>
@endif
