@import java.util.List
@param String yours
@param List<String> strong
@param String blank = "Nothing."
<div class="compared">
  <div><h3>You said</h3><p class="${yours.isBlank() ? "muted" : "asks"}">${yours.isBlank() ? blank : yours}</p></div>
  <div><h3>A strong answer</h3><ul class="plain-list">@for(String line : strong)<li>${line}</li>@endfor</ul></div>
</div>
