/** The page's first import, because other modules read the tab's storage while they load. */
import { watchBrowserData } from '../../model/browserData';

watchBrowserData();
