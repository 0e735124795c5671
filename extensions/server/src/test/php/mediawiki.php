<?php
// Uses an installed wiki through its API, and prints the responses. Usage: php mediawiki.php --conf LocalSettings.php
use MediaWiki\MediaWikiServices;

require_once getenv('MW_INSTALL_PATH') . '/maintenance/Maintenance.php';

class UseWiki extends Maintenance {
    private int $minute = 0;

    /** Sends a request as the administrator. Each request is a minute later than the previous one. */
    private function api(string $query): void {
        MWTimestamp::setFakeTime(2000000000 + 60 * $this->minute++);
        parse_str($query, $parameters);
        $context = RequestContext::getMain();
        $context->setUser(User::newFromName('Admin'));
        $request = new FauxRequest($parameters, true, $context->getRequest()->getSession());
        $request->setVal('token', $context->getUser()->getEditToken($parameters['salt'] ?? '', $request));
        $context->setRequest($request);
        $api = new ApiMain($context, true);
        $api->execute();
        DeferredUpdates::doUpdates();
        MediaWikiServices::getInstance()->getJobRunner()->run([]);
        $result = $api->getResult()->getResultData(null, ['Strip' => 'all']);
        unset($result['warnings']);
        // The installer uses the real clock.
        echo $query, "\n", preg_replace('/"20(?!33)\d\d-[^"]*Z"/', 'null', json_encode($result)), "\n";
    }

    public function execute() {
        foreach ([
            'action=edit&title=Cats&text=Fat cats chase [[Mice]] and [[Rats]]. {{Pet}} [https://example.com/cats More]',
            'action=edit&title=Template:Pet&text=[[Category:Pets]]',
            "action=edit&title=Mice&text=A mouse's tail is long. Größe: 10 cm. {{Pet}}&watchlist=watch",
            'action=edit&title=Mice&appendtext= Mice run from a cat, and cats run after mice.&summary=More',
            'action=edit&title=Dogs&text=Dogs chased a cat.',
            'action=move&from=Dogs&to=Hounds',
            'action=protect&title=Cats&protections=edit=sysop',
            'action=delete&title=Mice',
            'action=query&list=search|alldeletedrevisions&srsearch=tail&srwhat=text',
            'action=undelete&title=Mice',
            'action=block&user=192.0.2.0/24&expiry=1 week',
            'action=options&change=gender=female',
            'action=query&list=search&srwhat=text&srsearch=cat',
            'action=query&list=search&srwhat=text&srsearch=chasing -fat',
            'action=query&list=search&srwhat=text&srsearch=größe or dog',
            'action=query&list=search&srwhat=title&srsearch=hound',
            'action=query&list=prefixsearch&pssearch=Ca',
            'action=query&titles=Cats|Mice|Dogs&redirects&prop=info|links|categories|templates|extlinks|linkshere|contributors&inprop=protection|watchers',
            'action=query&titles=Mice&prop=revisions&rvlimit=5&rvslots=main&rvprop=ids|timestamp|comment|content|tags',
            'action=query&list=allpages|allcategories|alllinks|allusers|blocks|tags|exturlusage&auprop=editcount',
            'action=query&list=categorymembers|backlinks&cmtitle=Category:Pets&bltitle=Mice',
            'action=query&list=recentchanges|logevents|usercontribs|watchlist&ucuser=Admin&rclimit=20&lelimit=20',
            'action=query&meta=siteinfo&siprop=statistics',
        ] as $query) {
            $this->api($query);
        }
        // The reports have the most complex queries. Some do not order their rows completely.
        foreach (QueryPage::getPages() as [, $name]) {
            $page = MediaWikiServices::getInstance()->getSpecialPageFactory()->getPage($name);
            $titles = array_map(fn($row) => $row->title ?? '', iterator_to_array($page->reallyDoQuery(50)));
            sort($titles);
            echo $name, ': ', implode(', ', $titles), "\n";
        }
    }
}

$maintClass = UseWiki::class;
require_once RUN_MAINTENANCE_IF_MAIN;
