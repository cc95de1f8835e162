@import onsite.app.exercises.systems.CachePatternPages
@import onsite.systems.distributedcache.patterns.CachePattern
<section class="whole" aria-labelledby="patterns">
  <div class="list-head"><h2 id="patterns">Write the caching patterns</h2></div>
  <ul class="tasks dense">
    @for(var pattern : CachePattern.all())
    <li><a href="${CachePatternPages.address(pattern)}"><span class="name">${pattern.name()}</span> <small>${pattern.question()}</small></a></li>
    @endfor
  </ul>
</section>
