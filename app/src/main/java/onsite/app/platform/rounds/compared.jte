@import java.util.List
@param String yours
@param List<String> strong
<div class="compared">
  <div><h3>You wrote</h3><p class="${yours.isBlank() ? "muted" : "asks"}">${yours.isBlank() ? "Nothing." : yours}</p></div>
  <div><h3>A strong answer</h3><ul class="plain-list">@for(String line : strong)<li>${line}</li>@endfor</ul></div>
</div>
