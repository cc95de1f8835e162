@param String view
<pre class="value" id="result" tabindex="0" role="group" aria-label="Result">${view}</pre>
