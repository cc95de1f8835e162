@param String address
<p class="notice bad" role="alert">You changed this in another tab or browser. <a href="${address}" target="_blank">See that version</a> first. If you save again, this one replaces it.</p>
