@param String from
@param String to
@param boolean knew = false
<p class="strip-key"><span>${from}</span><span><i class="ok"></i>worked <i class="lost"></i>failed or slow@if(knew) <i class="later"></i>after you knew@endif</span><span>${to}</span></p>
