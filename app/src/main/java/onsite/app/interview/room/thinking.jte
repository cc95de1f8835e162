@param java.util.Optional<String> model
@if(model.isPresent())<p class="hint-line while-busy" role="status">${model.get()} is thinking.</p>@endif
