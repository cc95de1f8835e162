@param String label
@param String language
@param String source
<pre class="value" tabindex="0" role="group" aria-label="${label}"><code class="language-${language}">${source}</code></pre>
