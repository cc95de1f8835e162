@import onsite.codebase.diff.MultiFileDiff
@param MultiFileDiff view
@param String label = "Your changes"
@if(view.files().isEmpty())<p class="hint-line">You haven't changed anything yet.</p>@endif
@for(var file : view.files())
  <div class="changed-file">
    <p>
      <b>${file.name()}</b>
      @if(file.diff().added() > 0)
      <span class="v-ac">+${file.diff().added()}</span>
      @endif
      @if(file.diff().removed() > 0)
      <span class="v-wa">−${file.diff().removed()}</span>
      @endif
    </p>
    @template.platform.html.diff(diff = file.diff(), label = file.name() + ": " + label, caption = "Lines removed and added in " + file.name())
  </div>
@endfor
