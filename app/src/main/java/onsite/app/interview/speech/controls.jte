@import onsite.app.platform.web.Icons
@param boolean ready
@param long now
<button type="button" class="small" id="voice-record" data-ready="${ready ? "true" : null}" data-now="${now}">${Icons.of("mic")}<span>Record</span></button>
<meter id="voice-level" aria-label="Microphone level" hidden></meter>
<p class="hint-line" id="voice-state" role="status"></p>
<template id="voice-missing">Recording needs the speech model. <a href="/setup#models" target="_blank">Get it in Setup</a></template>
<label><input type="checkbox" id="voice-aloud"> Read aloud</label>
