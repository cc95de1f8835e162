@param String text
@if(!text.isEmpty())<section><h3>Printed</h3><pre class="value" tabindex="0" role="group" aria-label="Printed">${text}</pre></section>@endif
