@param String address
@param onsite.app.platform.text.SizeLimit limit
<p id="file-status" class="hint-line" aria-live="polite" tabindex="-1" data-address="${address}"
  data-file-bytes-max="${limit.bytes()}" data-file-too-large="${limit.refusal("This file")}"></p>
